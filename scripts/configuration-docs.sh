#!/usr/bin/env bash
# Prints a page of the manual, generated from .env.example. scripts/rules.sh checks that the pages are current.
#
#   scripts/configuration-docs.sh > docs/configuration.md
#   scripts/configuration-docs.sh reference > docs/reference/settings.md
#
# In .env.example, `# === Title ===` starts a section of the guide, and `# --- Title ---` starts one of the reference.
set -euo pipefail
cd "$(dirname "$0")/.."

sections() { # sections guide|reference
  awk -v wanted="$1" -v page=guide '
    function emit(line) { if (page == wanted) print line }
    function paragraph() { if (text != "") emit("\n" text); text = "" }
    # The text under this title says how settings are read, which belongs in the guide under its own name.
    /^# === Reference ===$/ { $0 = "# === Settings files ===" }
    /^# (===|---) / { page = $2 == "===" ? "guide" : "reference"; gsub(/^# ... | ...$/, ""); emit("\n## " $0); in_table = 0; next }
    /^#?$/ { paragraph(); next }
    /^(# )?[A-Z][A-Z0-9_]+=/ {
      if (!in_table++) emit("\n| Variable | Default | Description |\n|---|---|---|")
      sub(/^# /, "")
      name = substr($0, 1, index($0, "=") - 1)
      value = substr($0, length(name) + 2)
      gsub(/"/, "", value)
      emit("| `" name "` | " (value == "" ? "" : "`" value "` ") "| " text " |")
      text = ""
      next
    }
    { text = text (text == "" ? "" : " ") substr($0, 3) }
  ' .env.example
}

link_guides() { # link_guides PATH_TO_DOCS
  sed -E "s#docs/([a-z/-]+\.md)#[\1]($1\1)#g"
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

guide() {
  cat <<'END'
<!-- Generated from .env.example: scripts/configuration-docs.sh > docs/configuration.md -->

# Configuration
END
  sections guide | link_guides ''
  cat <<'END'

With the Debian package, run `sudo deskbell doctor` to check your changes before you run `sudo systemctl restart deskbell`.

## Reference

- [Settings](reference/settings.md): the other settings and their defaults, including data retention, backups, and rate limits.
END
}

reference() {
  cat <<'END'
<!-- Generated from .env.example: scripts/configuration-docs.sh reference > docs/reference/settings.md -->

# Settings

This page lists the settings beyond the [common ones](../configuration.md#common-settings). To change one, see
[Configuration](../configuration.md), which also explains [units and TOML keys](../configuration.md#settings-files).
END
  sections reference | link_guides ../ | sed 's|are listed above|are [common settings](../configuration.md#common-settings)|'
}

case ${1:-guide} in
  guide) guide | wrap ;;
  reference) reference | wrap ;;
  *) echo "Usage: $0 [guide|reference]" >&2; exit 2 ;;
esac
