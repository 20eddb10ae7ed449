package state

import "github.com/quorate/quorate/wire"

// SignInState is the user data that a sign-in without a tag needs, read from one snapshot.
type SignInState struct {
	Devices Devices
	Card    Card
	Last    wire.Offset // of the user's log
}

// SignInState reads only single rows, unlike [Queries.Sessions].
func (s *Queries) SignInState(app wire.AppID, user wire.UserID) (SignInState, error) {
	v, err := s.View()
	if err != nil {
		return SignInState{}, err
	}
	sc := userScope(app, user)
	head := loadUserHead(v, sc)
	return SignInState{Devices: loadDevices(v, sc, &head), Card: loadProfile(v, sc), Last: head.position().Last}, v.Close()
}
