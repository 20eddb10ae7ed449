// Package servicetest provides fakes of the push services for tests. Each fake, called a peer, is a small server. It
// validates requests as the real service does, records the notifications that it accepts, and can inject faults.
//
// A [Network] connects only to the fakes, so no test ever calls a real service. In-memory addresses also work with
// virtual time. Loopback addresses can also be reached by other processes.
package servicetest
