package wire

// EndReason says why a login or a session has ended. A login is a device's sign-in, and a session is one connection of
// that device. The numeric values are stored and are part of the protocol, so add new reasons at the end.
type EndReason uint8

// The reasons. A client signs in again automatically only after EndTokenExpired, with a new access token.
const (
	NotEnded        EndReason = iota
	EndKicked                 // kicked, banned or erased by the app
	EndSignedOut              // by the user, on this device or another
	EndTagTaken               // another device signed in with the same tag, a label such as "mobile"
	EndDeviceLimit            // a newer sign-in exceeded the app's limit of devices per user
	EndTokenExpired           // the access token expired, and the app ends sessions when that happens
)
