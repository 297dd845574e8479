//! The response of `GET /api/v1/reports`.

use std::collections::BTreeMap;

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::reports::{
    CELLS_IN_DAY, FunnelStep, HOURS_IN_CELL, Interval, Period, ReportChat, ResponseStats, WaitBucket,
};
use deskbell_domain::settings::NotificationSettings;
use deskbell_store::model::report::TextUsage;
use jiff::civil::Date;
use serde::Serialize;
use utoipa::ToSchema;
use uuid::Uuid;

use super::cost::Cost;
use super::user::Names;

/// Metrics for chats that started in a date range, excluding blocked and imported chats. Use
/// `GET /api/v1/conversations` to list the chats behind each metric.
#[derive(Serialize, ToSchema)]
pub(crate) struct Report {
    #[schema(value_type = String, format = Date, example = "2026-11-23")]
    from: Date,
    /// The last day of the range, inclusive.
    #[schema(value_type = String, format = Date, example = "2026-12-22")]
    to: Date,
    chats: usize,
    leads: LeadCount,
    totals: ResponseStats,
    /// The number of open chats that are waiting for their first reply.
    waiting: usize,
    /// The period to compare with: the same number of days before the range, or the previous month.
    previous: PeriodStats,
    interval: Interval,
    /// Every day or week in the range, oldest first.
    series: Vec<PeriodStats>,
    /// Chats with a reply, grouped by who replied first. Most chats first.
    teammates: Vec<TeammateStats>,
    /// Chats that are urgent now or were earlier.
    urgent: ResponseStats,
    not_urgent: ResponseStats,
    /// Every source, in a fixed order.
    sources: Vec<SourceStats>,
    /// Chat counts for every response time bucket, fastest first. Chats that needed no reply aren't in any.
    waited: Vec<ResponseTimeCount>,
    /// Chat counts by time of week. Includes only windows in which a chat started.
    cells: Vec<HeatmapCell>,
    /// Chat counts for every step, in order.
    steps: Vec<FunnelStepCount>,
    texts: TextCount,
    /// The five pages with the most chats.
    pages: Vec<PageCount>,
    /// The number of chats that started on any other page, or on none.
    other_pages: usize,
    ratings: RatingCount,
}

/// First response times for a date range.
#[derive(Serialize, ToSchema)]
struct PeriodStats {
    #[schema(value_type = String, format = Date)]
    from: Date,
    #[schema(value_type = String, format = Date)]
    to: Date,
    stats: ResponseStats,
}

/// The chats in which a teammate sent the first reply.
#[derive(Serialize, ToSchema)]
struct TeammateStats {
    /// A user ID, or the recipient ID of someone who replies by text and has no account. The nil UUID stands for
    /// replies with no author.
    id: Uuid,
    name: String,
    stats: ResponseStats,
    /// The same figures for urgent chats only.
    urgent: ResponseStats,
}

/// Chats by outcome, including those that your team started. Chats marked `not_a_lead` aren't counted.
#[derive(Default, Serialize, ToSchema)]
struct LeadCount {
    total: usize,
    booked: usize,
    lost: usize,
    /// The leads that have no outcome yet.
    undecided: usize,
}

impl LeadCount {
    fn of<'a>(chats: impl Iterator<Item = &'a ReportChat>) -> Self {
        let mut count = Self::default();
        for chat in chats {
            match chat.outcome {
                Some(Outcome::Booked) => count.booked += 1,
                Some(Outcome::Lost) => count.lost += 1,
                Some(Outcome::NotALead) => continue,
                None => count.undecided += 1,
            }
            count.total += 1;
        }
        count
    }
}

/// Leads and first response times for the chats from one source.
#[derive(Serialize, ToSchema)]
struct SourceStats {
    source: ChatSource,
    leads: LeadCount,
    stats: ResponseStats,
}

/// The number of chats in a first response time bucket.
#[derive(Serialize, ToSchema)]
struct ResponseTimeCount {
    waited: WaitBucket,
    /// The bucket's upper limit in seconds, if it has one.
    #[schema(required = true)]
    up_to_s: Option<u32>,
    chats: usize,
}

/// Chat counts for a three-hour window of the week, in the business's time zone.
#[derive(Serialize, ToSchema)]
struct HeatmapCell {
    /// The day of the week, where 1 is Monday.
    weekday: u8,
    /// The first hour of the window: 0, 3, and so on up to 21.
    hour: u8,
    chats: usize,
    /// The number of chats whose `waited` is `hour`, `day`, `longer`, or `never`.
    over_15_min: usize,
    /// Like `over_15_min`, but also counts chats that have had no reply for 15 to 60 minutes.
    slow: usize,
}

/// Chat counts for one step of the funnel.
#[derive(Serialize, ToSchema)]
struct FunnelStepCount {
    step: FunnelStep,
    /// The number of chats that reached this step or a later one.
    reached: usize,
    /// The number of chats that stopped at this step.
    stopped: usize,
}

/// SMS usage for the date range, across all types of texts.
#[derive(Serialize, ToSchema)]
struct TextCount {
    /// The number of texts sent.
    messages: u64,
    /// The number of SMS segments billed. A long text has several.
    segments: u64,
    /// The total cost. Null if no price is set.
    #[schema(required = true)]
    cost: Option<Cost>,
}

/// The number of chats that started on a page.
#[derive(Serialize, ToSchema)]
struct PageCount {
    /// The page URL, without the query string or fragment. This is untrusted input, so render it as plain
    /// text.
    page: String,
    chats: usize,
}

/// Customer rating totals.
#[derive(Serialize, ToSchema)]
struct RatingCount {
    good: usize,
    bad: usize,
}

/// Everything that a report is calculated from.
pub(crate) struct ReportData {
    pub(crate) period: Period,
    pub(crate) chats: Vec<ReportChat>,
    pub(crate) previous_period: Period,
    pub(crate) previous_chats: Vec<ReportChat>,
    pub(crate) pages: Vec<(String, i64)>,
    pub(crate) texts: TextUsage,
    pub(crate) names: Names,
    pub(crate) now: Timestamp,
}

impl ReportData {
    pub(crate) fn into_report(mut self, interval: Interval, settings: &NotificationSettings) -> Report {
        let staff_started: Vec<_> =
            self.chats.extract_if(.., |chat| chat.source == ChatSource::Staff).collect();
        self.chats.sort_unstable_by_key(|chat| chat.started_s);
        let TextUsage { messages, segments } = self.texts;
        let now = self.now;

        let waited = |waited: WaitBucket| ResponseTimeCount {
            waited,
            up_to_s: waited.upper_bound_s(),
            chats: self.count(|chat| chat.wait_bucket(now) == Some(waited)),
        };
        let step = |step| FunnelStepCount {
            step,
            reached: self.count(|chat| chat.step >= step),
            stopped: self.count(|chat| chat.step == step),
        };
        let all_chats = || self.chats.iter().chain(&staff_started);
        let source = |source| {
            let stats = match source {
                ChatSource::Staff => ResponseStats { chats: staff_started.len(), ..ResponseStats::default() },
                _ => self.stats(|chat| chat.source == source),
            };
            SourceStats {
                source,
                leads: LeadCount::of(all_chats().filter(|chat| chat.source == source)),
                stats,
            }
        };
        let rated = |rating| self.count(|chat| chat.rating == Some(rating));
        let pages: Vec<PageCount> = self
            .pages
            .iter()
            .map(|(page, chats)| PageCount { page: page.clone(), chats: chats.unsigned_abs() as usize })
            .collect();

        Report {
            from: self.period.from,
            to: self.period.to,
            chats: self.chats.len(),
            leads: LeadCount::of(all_chats()),
            totals: self.stats(|_| true),
            waiting: self.count(|chat| chat.is_waiting),
            previous: self.period_stats(&self.previous_period, &self.previous_chats),
            interval,
            series: self.series(interval),
            teammates: self.teammates(),
            urgent: self.stats(|chat| chat.was_urgent),
            not_urgent: self.stats(|chat| !chat.was_urgent),
            sources: ChatSource::ALL.map(source).into(),
            waited: WaitBucket::ALL.map(waited).into(),
            cells: self.cells(),
            steps: FunnelStep::ALL.map(step).into(),
            texts: TextCount { messages, segments, cost: Cost::for_segments(segments, settings) },
            other_pages: self.chats.len().saturating_sub(pages.iter().map(|page| page.chats).sum()),
            pages,
            ratings: RatingCount { good: rated(Rating::Good), bad: rated(Rating::Bad) },
        }
    }

    fn count(&self, matches: impl Fn(&ReportChat) -> bool) -> usize {
        self.chats.iter().filter(|chat| matches(chat)).count()
    }

    fn stats(&self, matches: impl Fn(&ReportChat) -> bool) -> ResponseStats {
        ResponseStats::of(self.chats.iter().filter(|chat| matches(chat)), self.now)
    }

    fn period_stats(&self, period: &Period, chats: &[ReportChat]) -> PeriodStats {
        PeriodStats { from: period.from, to: period.to, stats: ResponseStats::of(chats, self.now) }
    }

    /// The chats must be sorted by start time.
    fn series(&self, interval: Interval) -> Vec<PeriodStats> {
        let index_of = |second| self.chats.partition_point(|chat| chat.started_s < second);
        let point = |part: &Period| {
            self.period_stats(part, &self.chats[index_of(part.seconds.0)..index_of(part.seconds.1)])
        };
        self.period.split(interval).iter().map(point).collect()
    }

    fn teammates(&self) -> Vec<TeammateStats> {
        let mut by_teammate: BTreeMap<Uuid, Vec<&ReportChat>> = BTreeMap::new();
        for chat in self.chats.iter().filter(|chat| chat.wait_s.is_some()) {
            by_teammate.entry(self.names.teammate_id(chat.responder)).or_default().push(chat);
        }
        let mut teammates: Vec<TeammateStats> = by_teammate
            .into_iter()
            .map(|(id, chats)| TeammateStats {
                id,
                name: self.names.teammate_name(id).to_owned(),
                urgent: ResponseStats::of(chats.iter().copied().filter(|chat| chat.was_urgent), self.now),
                stats: ResponseStats::of(chats, self.now),
            })
            .collect();
        teammates.sort_by_key(|teammate| std::cmp::Reverse(teammate.stats.chats));
        teammates
    }

    fn cells(&self) -> Vec<HeatmapCell> {
        let mut cells = BTreeMap::new();
        for chat in &self.chats {
            let cell = self.period.cell_at(chat.started_s);
            let weekday = cell / CELLS_IN_DAY + 1;
            let hour = cell % CELLS_IN_DAY * HOURS_IN_CELL;
            let count =
                cells.entry(cell).or_insert(HeatmapCell { weekday, hour, chats: 0, over_15_min: 0, slow: 0 });
            count.chats += 1;
            count.over_15_min +=
                usize::from(chat.wait_bucket(self.now).is_some_and(WaitBucket::is_over_15_minutes));
            count.slow += usize::from(chat.is_slow(self.now));
        }
        cells.into_values().collect()
    }
}
