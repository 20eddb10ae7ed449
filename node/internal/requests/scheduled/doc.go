// Package scheduled sends scheduled messages when their timers fire.
//
// It keeps nothing that must survive. A timer repeats until its message is sent or has failed, and
// the state machine sends a message only once, however often it is asked.
package scheduled
