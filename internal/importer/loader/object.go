package loader

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"

	"github.com/quorate/quorate/wire"
)

// object is a document by the exact names of its columns.
type object map[string]json.RawMessage

func (o object) text(column string) string {
	var s string
	_ = json.Unmarshal(o[column], &s) // else it is none
	return s
}

// has tells whether a column has a value other than null.
func (o object) has(column string) bool { return o[column] != nil && string(o[column]) != "null" }

// flag reads true or false, also as a string. A missing column is false.
func (o object) flag(column string) (bool, error) {
	switch text := string(bytes.Trim(o[column], `"`)); text {
	case "true", "false", "null", "":
		return text == "true", nil
	default:
		return false, fmt.Errorf("its %s is %.60s, which is neither true nor false", column, o[column])
	}
}

// number reads a whole number that is not negative, also as a string. A missing column is 0.
func (o object) number(column string) (int64, error) {
	if !o.has(column) {
		return 0, nil
	}
	var n json.Number
	_ = json.Unmarshal(o[column], &n) // then it is empty, and no float
	f, err := n.Float64()
	if err != nil || f < 0 || f > 1<<53 || f != math.Trunc(f) {
		return 0, fmt.Errorf("its %s is %.60s, which is no whole number from 0 up", column, o[column])
	}
	return int64(f), nil
}

// users reads a list of ids, and counts those that no user can have.
func (o object) users(column string) (users []wire.UserID, invalid int, err error) {
	var all []json.RawMessage
	if o.has(column) && json.Unmarshal(o[column], &all) != nil {
		return nil, 0, fmt.Errorf("its %s is %.60s, which is no list", column, o[column])
	}
	for _, one := range all {
		var id string
		if json.Unmarshal(one, &id) != nil || wire.ValidID(id) != nil {
			invalid++
			continue
		}
		users = append(users, wire.UserID(id))
	}
	return users, invalid, nil
}
