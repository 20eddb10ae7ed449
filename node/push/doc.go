// Package push wakes the phones and browsers of members who are away when somebody writes.
//
// It is told of messages by package telling, beside the leader of each conversation, with an outlet
// for each service that an app has credentials for: a service that is down holds up no other one. A
// message becomes a plan once for all of them: what is shown (payload.go, template.go), which devices the members have
// (device.go), and which of these are signed in (signed_in_devices.go) and not in use (foreground.go).
// Package service sends it; credential_cache.go has the credentials.
//
// Pushes without a message take the same outlets, a page of devices at a time (announcement_send.go), when the agenda
// says that they are due. Notifications are remembered in memory (withdraw_tracking.go), and withdrawn when their messages
// are no longer unread (withdraw.go). Calls are pushed at once (ring.go), and nothing else goes to a VoIP token.
//
// Backoffs are by push token and by host (service_backoff.go), as are the limits of concurrency (concurrency.go).
// What single devices do not accept is retried from memory (retry.go). Probes tell their trouble from
// an outage (probe.go), during which notifications stay on disk.
//
// What always holds:
//
//   - A device that is throttled, fails or hangs pauses no other device, and does not hold up its conversation.
//   - A message, call or withdrawal is retried only on a device that still belongs to its recipient.
//   - Everything that is sent for a message has the same id: what is sent again after a crash
//     shows once, where the service can do that.
//   - A device that is in the foreground is not pushed, and neither is one whose login has ended.
//   - A member who has muted a conversation is not pushed, unless the app's hook insists. A hook can
//     add nobody.
//   - Each attempt shows the message as it is then, and only to members who can read it and have not.
//   - Nothing is sent of a message for which nobody has said what to show.
//   - A token is forgotten only if package service's guard says so, and the device has not told of
//     itself since.
package push
