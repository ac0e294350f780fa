// The fragments of the first page's address that open the sandbox.

export const SHARE = "#share=";

export const sharedLink = () => (location.hash.startsWith(SHARE) ? location.hash.slice(SHARE.length) : undefined);
/** Earlier releases published `#playground` for the YAML editor. */
export const wantsEditor = () => ["#yaml", "#playground"].includes(location.hash);
export const wantsSandbox = () => location.hash === "#sandbox" || wantsEditor() || sharedLink() !== undefined;
