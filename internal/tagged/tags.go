package tagged

// Tag identifies one field of one struct. Tags are stored, so they are never renumbered or reused.
//
// Declare each tag in this file, counting from 1, with a comment that names its field and its format level.
// Formats up to level 22 have no tagged fields.
type Tag uint64
