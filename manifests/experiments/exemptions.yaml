# An Exemption has dates, so the library has none ready. This prints an experiment with the one that it needs, from today:
#   firebreak init experiment NAMESPACE/NAME --library ID --context
# For a file that you have edited, use:
#   firebreak exempt FILE --for 1d --reason TEXT --context
