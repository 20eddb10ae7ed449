// Package appsettings declares every setting of an app: its name, default, help text and parser. The meta
// group stores settings as texts, and [Parse] turns them into [Settings].
//
// What always holds:
//
//   - [Check] refuses a bad value when it is set. [Parse] never fails: it gives a bad or unknown value the
//     default, because a newer node may have accepted a value that this one does not know.
//   - [Redact] hides the value of every setting whose name ends in ".secret".
//   - docs/reference/settings.md is generated from [List].
package appsettings
