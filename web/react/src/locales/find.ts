/** The English texts for finding chats, threads and topics. */
export const findEn = {};

/** The same in Simplified Chinese. */
export const findZh: typeof findEn = {};
