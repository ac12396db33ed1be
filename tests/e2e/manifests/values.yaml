# Chart values for the tests. Everything else is as shipped.
runs:
  byLabel: true
