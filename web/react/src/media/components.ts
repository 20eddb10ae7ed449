// The defaults of the replaceable components for photos and other media.
export {};
