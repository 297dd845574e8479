use std::sync::{Arc, Mutex};

use deskbell_store::{Store, StoreResult};

use crate::view::user::Names;

/// A cache of users' names for code that cannot await. Cheap to clone.
#[derive(Clone)]
pub(crate) struct NameCache {
    store: Store,
    names: Arc<Mutex<Arc<Names>>>,
}

impl NameCache {
    pub(crate) async fn load(store: Store) -> StoreResult<Self> {
        let names = Names::load(&store).await?;
        Ok(Self { store, names: Arc::new(Mutex::new(Arc::new(names))) })
    }

    pub(crate) async fn refresh(&self) -> StoreResult<()> {
        let names = Names::load(&self.store).await?;
        *self.names.lock().expect("the names lock is not poisoned") = Arc::new(names);
        Ok(())
    }

    pub(crate) fn names(&self) -> Arc<Names> {
        Arc::clone(&self.names.lock().expect("the names lock is not poisoned"))
    }
}
