//! The SQL expressions for test data that differ between the databases.

use crate::stack::Deployment;

impl Deployment {
    /// The UUID of row `number`.
    pub fn id(self, number: &str) -> String {
        match self {
            Self::Postgres => {
                format!("('01900000-0000-7000-8000-' || lpad(to_hex({number}), 12, '0'))::uuid")
            }
            Self::Sqlite => format!("unhex(printf('01900000000070008000%012x', {number}))"),
        }
    }

    pub fn bytes(self, bytes: &[u8]) -> String {
        let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        match self {
            Self::Postgres => format!("decode('{hex}', 'hex')"),
            Self::Sqlite => format!("x'{hex}'"),
        }
    }

    /// The time `seconds` from now.
    pub fn time(self, seconds: &str) -> String {
        match self {
            Self::Postgres => format!("now() + ({seconds}) * interval '1 second'"),
            Self::Sqlite => format!("(unixepoch() + {seconds}) * 1000000"),
        }
    }
}

/// A `WITH` clause for the table `numbers`, whose column `n` runs from 1 to `count`.
pub fn with_numbers(count: u64) -> String {
    format!(
        "WITH RECURSIVE numbers (n) AS (SELECT CAST(1 AS bigint) UNION ALL SELECT n + 1 FROM numbers WHERE n < {count})"
    )
}
