"""Requests all URLs at once, and prints the status of each response, or `none`.

Usage: visitor.py URL...
"""

import ssl
import sys
from concurrent.futures import ThreadPoolExecutor
from urllib.error import HTTPError
from urllib.request import urlopen

# The pod does not know firebreak's CA.
CONTEXT = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
CONTEXT.check_hostname = False
CONTEXT.verify_mode = ssl.CERT_NONE


def status(url: str) -> str:
    try:
        with urlopen(url, timeout=15, context=CONTEXT) as response:
            return str(response.status)
    except HTTPError as error:
        return str(error.code)
    except OSError:
        return "none"


with ThreadPoolExecutor(len(sys.argv)) as pool:
    print(*pool.map(status, sys.argv[1:]))
