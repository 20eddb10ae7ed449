/** The English texts for actions on messages. */
export const actionsEn = {};

/** The same in Simplified Chinese. */
export const actionsZh: typeof actionsEn = {};
