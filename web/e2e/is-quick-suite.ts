/** True under `make test`, which runs only the tests tagged `@quick`. */
export const isQuickSuite = process.env.DESKBELL_TEST_SUITE === "quick";
