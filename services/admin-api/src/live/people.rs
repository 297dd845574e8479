use std::sync::{Arc, Mutex};

use deskbell_store::{Store, StoreResult};

use crate::view::user::Names;

/// A cache of users' names for code that cannot await. Cheap to clone.
#[derive(Clone)]
pub(super) struct People {
    store: Store,
    names: Arc<Mutex<Arc<Names>>>,
}

impl People {
    pub(super) async fn read(store: Store) -> StoreResult<Self> {
        let names = Names::look_up(&store).await?;
        Ok(Self { store, names: Arc::new(Mutex::new(Arc::new(names))) })
    }

    pub(super) async fn refresh(&self) -> StoreResult<()> {
        let names = Names::look_up(&self.store).await?;
        *self.names.lock().expect("the names lock is not poisoned") = Arc::new(names);
        Ok(())
    }

    pub(super) fn names(&self) -> Arc<Names> {
        Arc::clone(&self.names.lock().expect("the names lock is not poisoned"))
    }
}
