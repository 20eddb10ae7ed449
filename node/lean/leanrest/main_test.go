package leanrest

import (
	"testing"

	"github.com/quorate/quorate/node/internal/leancloud/passwordcost"
)

func TestMain(m *testing.M) {
	passwordcost.LowerForTests()
	m.Run()
}
