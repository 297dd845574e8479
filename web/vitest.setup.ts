import { configureGlobal } from "fast-check";

// A push shouldn't fail by chance, so `make test` always tries the same cases. Other runs draw new ones.
if (process.env.DESKBELL_TEST_SUITE === "quick") {
  configureGlobal({ seed: 1 });
}
