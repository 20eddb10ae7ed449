#!/bin/bash
# Starts Chromium without the pages that it preloads for each window, which cost two seconds of CPU.
# A second --disable-features would replace Playwright's list, so this extends it.
unused=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,PreloadTopChromeWebUI,SpareRendererForSitePerProcess
exec "$CHROMIUM" "${@/#--disable-features=/--disable-features=$unused,}"
