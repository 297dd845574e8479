use std::time::Duration;

use deskbell_http::RateLimiter;
use governor::Quota;
use governor::clock::FakeRelativeClock;

use crate::test_server::{TestServer, problem};

#[tokio::test]
async fn exceeding_limit_returns_429_with_retry_after() {
    let server = TestServer::start().await;
    for _ in 0..2 {
        assert_eq!(server.get("/limited").await.status(), 204);
    }
    let response = server.get("/limited").await;
    assert_eq!(response.headers()["retry-after"], "30");
    let (status, problem) = problem(response).await;
    assert_eq!((status, problem["code"].as_str()), (429, Some("too_many_requests")));
    assert_eq!(problem["detail"], "try again in 30 s");
}

#[test]
fn quota_is_per_key_and_replenishes() {
    let clock = FakeRelativeClock::default();
    let limiter = RateLimiter::<&str, _>::with_clock(3, Quota::per_minute, clock.clone());
    for _ in 0..3 {
        limiter.check(&"a").unwrap();
    }
    assert_eq!(limiter.check(&"a").unwrap_err().code(), "too_many_requests");
    limiter.check(&"b").unwrap();
    clock.advance(Duration::from_secs(20));
    limiter.check(&"a").unwrap();
    limiter.check(&"a").unwrap_err();
    clock.advance(Duration::from_secs(3600));
    for _ in 0..3 {
        limiter.check(&"a").unwrap();
    }
    limiter.check(&"a").unwrap_err();
}

#[test]
fn zero_means_unlimited() {
    let limiter = RateLimiter::<u32>::per_hour(0);
    assert!((0..100_000).all(|_| limiter.check(&1).is_ok()));
}

#[test]
fn many_keys_do_not_limit_each_other() {
    let clock = FakeRelativeClock::default();
    let limiter = RateLimiter::<u32, _>::with_clock(10, Quota::per_minute, clock);
    let rejected = (0..10_000).filter(|key| limiter.check(key).is_err()).count();
    assert_eq!(rejected, 0, "10,000 clients with one request each are all allowed");
}
