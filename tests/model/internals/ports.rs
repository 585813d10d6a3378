//! Tests of `settings::ports`.

use headroom_model::settings::ports::{read, text};

#[test]
fn ports_round_trip_through_text() {
    let round_trip =
        |entered: &str| read(entered).map(|entries| entries.iter().map(text).collect());
    let canonical = [
        "management, heartbeat: 2 x 2.5 Gbit/s lbfo",
        "guests: 4 x 25 Gbit/s switch-embedded rdma sr-iov",
        "2",
        "3 none",
    ]
    .map(str::to_owned)
    .to_vec();
    let entered = "management,heartbeat : 2 × 2,5 Gbit/s lbfo;guests: 4x25 Gbit/s switch-embedded sr-iov rdma; 2;3 none;";
    assert_eq!(round_trip(entered), Ok(canonical.clone()));
    assert_eq!(round_trip(&canonical.join("; ")), Ok(canonical));
    assert_eq!(round_trip(" "), Ok(Vec::new()));
    for invalid in ["office: 2", "guests: two", "guests: 2 x fast", "99999999999"] {
        let result: Result<Vec<String>, String> = round_trip(invalid);
        assert!(result.is_err(), "{invalid}");
    }
}
