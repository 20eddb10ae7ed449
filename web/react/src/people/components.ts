// The defaults of the replaceable components for people and groups.
export {};
