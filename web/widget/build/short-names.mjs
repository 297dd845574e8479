// Properties that never leave the window, and so get short names. None of them may be stored, sent, built from a text, a
// word of a language, or known to the loader, to the part for files or to the browser.
export const INNER = `
  act afterSeq agentTypes announce attempts called connection contactOnItsWay contactRefused createdAt
  dispatch dropPending effects failures fields fileNews focusComposer foreign give hasMore historyUpTo idle inform known
  looked memory newDay newest openAgainAt openSocket otherWay outbox outcome phase poll presence problem readContact
  refusal rejected restore retryAfterMs saveDraft saveIdentity savePending saveSound saveVisitor seenByAgent
  seenByVisitor seenSeq server setUrgent stuck takesFocus timeline toggleSound typed typingToldAt unreachable upTo
  choose follow forget draft pending current props vnode diffed unmount setState forceUpdate shouldComponentUpdate
  componentWillUpdate context render field load item last opened after part done`
  .trim()
  .split(/\s+/);

export const SHORT_NAMES = { builtins: true, regex: new RegExp(`^(${INNER.join("|")})$`) };
export const LOADER_SHORT_NAMES = { builtins: true, regex: /^(button|note)$/ };
