#!/usr/bin/env bash
# Prints the manual's settings page, generated from .env.example. scripts/rules.sh checks that the page is current.
#
#   scripts/configuration-docs.sh > docs/settings.md
#
# In .env.example, `# --- Title ---` starts a section.
set -euo pipefail
cd "$(dirname "$0")/.."

sections() {
  awk '
    function paragraph() { if (text != "") print "\n" text; text = "" }
    /^# --- / { gsub(/^# --- | ---$/, ""); print "\n## " $0; in_table = 0; next }
    /^#?$/ { paragraph(); next }
    /^(# )?[A-Z][A-Z0-9_]+=/ {
      if (!in_table++) print "\n| Variable | Default | Description |\n|---|---|---|"
      sub(/^# /, "")
      name = substr($0, 1, index($0, "=") - 1)
      value = substr($0, length(name) + 2)
      gsub(/"/, "", value)
      print "| `" name "` | " (value == "" ? "" : "`" value "` ") "| " text " |"
      text = ""
      next
    }
    { text = text (text == "" ? "" : " ") substr($0, 3) }
  ' .env.example
}

link_guides() {
  sed -E 's#docs/([a-z-]+\.md)#[\1](\1)#g'
}

# Wraps everything but tables at 140 columns.
wrap() {
  awk '
    /^\|/ || length <= 140 { print; next }
    {
      line = $1
      for (i = 2; i <= NF; i++) if (length(line " " $i) > 140) { print line; line = $i } else line = line " " $i
      print line
    }
  '
}

printf '%s\n\n' '<!-- Generated from .env.example: scripts/configuration-docs.sh > docs/settings.md -->'
echo '# Settings'
sections | link_guides | wrap
