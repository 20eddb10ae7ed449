/** The English texts for writing a message. */
export const composeEn = {};

/** The same in Simplified Chinese. */
export const composeZh: typeof composeEn = {};
