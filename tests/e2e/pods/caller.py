"""An independent client: requests each URL about every 200 ms, and logs as writer.py does.

Usage: caller.py URL...
"""

import itertools
import sys
import time
from urllib.request import urlopen

for row in itertools.count(1):
    try:
        for url in sys.argv[1:]:
            urlopen(url, timeout=3).close()
        print(time.time(), row, "ok", flush=True)
    except OSError as error:
        print(time.time(), row, "failed", *str(error).split(), flush=True)
    time.sleep(0.2)
