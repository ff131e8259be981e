use CompareOperator::{Equal, Greater, Less, NotEqual};
use etcdtool_client::base::golang::quote::quote;
use proptest::prelude::*;

use super::*;

fn compare(key: &[u8], operator: CompareOperator, target: CompareTarget) -> Compare {
    Compare { key: key.to_vec(), operator, target }
}

#[test]
fn errors_have_a_column() {
    let cases = [
        ("", 1, "expected version, create"),
        (r#"("a") = "1""#, 1, "expected version, create"),
        (r#"modd("a") = "1""#, 1, "unknown target: expected"),
        (r#"mod "a") = "1""#, 5, "expected \"(\""),
        ("mod", 4, "expected \"(\""),
        ("mod(a) = 1", 5, "expected a string in quotes"),
        (r#"mod("é = "1""#, 11, "expected \")\""),
        (r#"mod("a = 1"#, 5, "this quote is never closed"),
        (r#"mod("é" = "1""#, 9, "expected \")\""),
        (r#"mod("é\q") = "1""#, 7, "unknown escape \\q"),
        (r#"mod("a") == "1""#, 10, "unknown operator =="),
        (r#"mod("a") >= "1""#, 10, "unknown operator >="),
        (r#"mod("a") "1""#, 10, "expected =, !=, < or >"),
        (r#"mod("a") ="#, 11, "expected a value"),
        (r#"mod("a") = "x""#, 12, "expected a number"),
        (r#"mod("a") = "1_0""#, 12, "expected a number"),
        (r#"mod("a") = 9223372036854775808"#, 12, "expected a number"),
        (r#"val("a") = 1"#, 12, "expected a string in quotes"),
        (r#"val("a") = "1"#, 12, "this quote is never closed"),
        (r#"lease("a") = "xyz""#, 14, "expected a lease ID in hex"),
        (r#"val("a") = "1" x"#, 16, "expected the end of the line"),
    ];
    for (line, column, message) in cases {
        let error = parse(line).unwrap_err();
        assert_eq!(error.column, column, "{line}: {error}");
        assert!(error.message.starts_with(message), "{line}: {error}");
    }
}

fn any_compare() -> impl Strategy<Value = Compare> {
    let operator = prop_oneof![Just(Equal), Just(NotEqual), Just(Less), Just(Greater)];
    let target = prop_oneof![
        any::<i64>().prop_map(CompareTarget::Version),
        any::<i64>().prop_map(CompareTarget::CreateRevision),
        any::<i64>().prop_map(CompareTarget::ModRevision),
        any::<Vec<u8>>().prop_map(CompareTarget::Value),
        (0..=i64::MAX).prop_map(CompareTarget::Lease),
    ];
    (any::<Vec<u8>>(), operator, target)
        .prop_map(|(key, operator, target)| compare(&key, operator, target))
}

fn render(compare: &Compare) -> String {
    let (target, value) = match &compare.target {
        CompareTarget::Version(version) => ("version", version.to_string().into_bytes()),
        CompareTarget::CreateRevision(revision) => ("create", revision.to_string().into_bytes()),
        CompareTarget::ModRevision(revision) => ("mod", revision.to_string().into_bytes()),
        CompareTarget::Value(value) => ("value", value.clone()),
        CompareTarget::Lease(lease) => ("lease", format!("{lease:x}").into_bytes()),
    };
    let operator = match compare.operator {
        Equal => "=",
        NotEqual => "!=",
        Less => "<",
        Greater => ">",
    };
    format!("{target}({}) {operator} {}", quote(&compare.key), quote(&value))
}

proptest! {
    #[test]
    fn written_conditions_are_read_back(compare in any_compare()) {
        prop_assert_eq!(parse(&render(&compare)), Ok(compare));
    }
}
