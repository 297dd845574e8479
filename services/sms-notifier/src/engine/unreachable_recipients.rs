use super::{Engine, StepError};

impl Engine {
    /// Warns the other recipients when one becomes unreachable. Returns the number of texts planned.
    pub async fn warn_about_unreachable(&self) -> Result<usize, StepError> {
        let planner = self.planner_options(self.planning_provider().await?);
        Ok(self.store.plan_unreachable_notices(planner).await?)
    }
}
