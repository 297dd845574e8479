#!/usr/bin/env bash
# Draws every picture in docs/images from the demo. Arguments are passed to Playwright.
set -euo pipefail
cd "$(dirname "$0")/.."

if ! command -v pngquant >/dev/null || [ -z "$(fc-list Inter)" ] || [ -z "$(fc-list 'Noto Sans Arabic')" ]; then
  echo "The screenshots need pngquant and two fonts. On Debian: apt install pngquant fonts-inter fonts-noto-core" >&2
  exit 1
fi

npm run screenshots --prefix web -- "$@"
# The manual, with its pictures, is compiled into the server.
pngquant --force --strip --ext .png docs/images/*.png
