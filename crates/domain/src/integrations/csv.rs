//! CSV output (RFC 4180) with protection against formula injection.

use serde_json::Value;

use crate::phone::PhoneNumber;
use crate::text::clean_input::is_invisible;

/// Tells Excel that the file is UTF-8.
const BYTE_ORDER_MARK: char = '\u{feff}';
/// Set only in the last row, so truncated files can be detected.
const LAST_COLUMN: &str = "end_of_file";

/// Each row is left unterminated so that [`Self::footer`] can fill the last column.
#[derive(Clone, Copy, Debug)]
pub struct CsvFormat {
    pub columns: &'static [&'static str],
    pub separator: char,
}

impl CsvFormat {
    pub fn header(&self) -> String {
        let names: Vec<&str> = self.columns.iter().copied().chain([LAST_COLUMN]).collect();
        format!("{BYTE_ORDER_MARK}{}", names.join(&self.separator.to_string()))
    }

    /// Takes the cells from an object's fields. E.164 numbers get spaces in a column whose name ends in `phone`.
    pub fn row(&self, object: &Value) -> String {
        let mut row = "\r\n".to_owned();
        for column in self.columns {
            match &object[column] {
                Value::Null => {}
                Value::String(text) => row += &self.cell(column, text),
                other => row += &other.to_string(),
            }
            row.push(self.separator);
        }
        row
    }

    pub const fn footer(has_rows: bool) -> &'static str {
        if has_rows { "end\r\n" } else { "\r\n" }
    }

    fn cell(&self, column: &str, text: &str) -> String {
        if column.ends_with("phone")
            && let Ok(number) = PhoneNumber::from_e164_stored(text)
        {
            return format!("\"{}\"", number.spaced());
        }
        // A spreadsheet expecting a different separator ignores our quotes and starts a new cell after these
        // characters.
        let pieces =
            text.split_inclusive(|c| c != self.separator && matches!(c, ',' | ';' | '\t' | '\r' | '\n'));
        let text: String =
            pieces.flat_map(|piece| [if is_formula(piece) { "'" } else { "" }, piece]).collect();
        format!("\"{}\"", text.replace('"', "\"\""))
    }
}

fn is_formula(text: &str) -> bool {
    text.trim_start_matches(|c: char| c == '"' || c.is_whitespace() || c.is_control() || is_invisible(c))
        .starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn formulas_are_escaped() {
        let table = CsvFormat { columns: &["name", "phone", "count"], separator: ',' };
        for (name, phone, row) in [
            ("a;=1+1;b, +2", "a;\"=1", r#""a;'=1+1;b, +2","a;'""=1",7,"#),
            ("=1+1", "+14155552671", r#""'=1+1","+1 415 555 2671",7,"#),
            ("\t @SUM(A1)", "+1+1", "\"\t' @SUM(A1)\",\"'+1+1\",7,"),
            ("+14155552671", "-2+cmd|' /C calc'!A0", r#""'+14155552671","'-2+cmd|' /C calc'!A0",7,"#),
            ("Zoë \"Z\",\n=2", "+447400123456", "\"Zoë \"\"Z\"\",\n'=2\",\"+44 7400 123456\",7,"),
        ] {
            assert_eq!(table.row(&json!({ "name": name, "phone": phone, "count": 7 })), format!("\r\n{row}"));
        }
        assert_eq!(CsvFormat { separator: ';', ..table }.cell("name", "a,=1;-b"), r#""a,'=1;-b""#);
        assert_eq!(
            table.header() + &table.row(&json!({})) + CsvFormat::footer(true),
            "\u{feff}name,phone,count,end_of_file\r\n,,,end\r\n"
        );
    }
}
