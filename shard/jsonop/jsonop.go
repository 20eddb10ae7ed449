package jsonop

import (
	"encoding/json"
	"errors"
	"math"
	"slices"
	"strconv"
	"unicode/utf8"
)

// Op is an update operation. Its values are stored on disk: add new ones at the end, and never renumber.
type Op uint8

// The operations. The target is what the path refers to, and the value is the operation's argument. 0 is not a valid
// operation.
const (
	Set       Op = 1 // replaces the target with the value
	Delete    Op = 2 // removes the target
	Add       Op = 3 // appends the value's elements to the list
	AddUnique Op = 4 // appends only those elements that are not in the list yet
	Remove    Op = 5 // removes all elements that equal one of the value's elements
	Increment Op = 6 // adds the value to the number
	BitAnd    Op = 7 // the bitwise operations need two integers
	BitOr     Op = 8
	BitXor    Op = 9
)

// Errors for operations that cannot be applied.
var (
	ErrPath  = errors.New("jsonop: something on the path is not an object, or a key is not UTF-8")
	ErrValue = errors.New("jsonop: the value is not what the operation needs, or what stands there is not")
	ErrOp    = errors.New("jsonop: no such operation")
)

// Apply applies an operation at a path of keys inside the JSON value old, and returns the new value. The parameter
// `present` is false if there is no old value. The result named exists is false if there is no new value. Missing
// objects on the path are created, unless they would stay empty. Values have the types that [Decode] returns. Apply
// might modify old in place.
func Apply(old any, present bool, path []string, op Op, value any) (changed any, exists bool, err error) {
	if len(path) == 0 {
		return applyHere(old, present, op, value)
	}
	object, ok := old.(map[string]any)
	if !ok && present || !utf8.ValidString(path[0]) {
		return nil, false, ErrPath
	}
	child, has := object[path[0]]
	child, has, err = Apply(child, has, path[1:], op, value)
	switch {
	case err != nil:
		return nil, false, err
	case has && object == nil:
		object = map[string]any{path[0]: child}
	case has:
		object[path[0]] = child
	case !present:
		return nil, false, nil
	default:
		delete(object, path[0])
	}
	return object, true, nil
}

// applyHere applies an operation to the value at the end of the path.
func applyHere(old any, present bool, op Op, value any) (changed any, exists bool, err error) {
	switch op {
	case Set:
		return value, true, nil
	case Delete:
		return nil, false, nil
	case Add, AddUnique, Remove:
		return applyList(old, present, op, value)
	case Increment, BitAnd, BitOr, BitXor:
		changed, err = applyNumber(old, present, op, value)
		return changed, err == nil, err
	default:
		return nil, false, ErrOp
	}
}

// applyList adds elements to a list or removes them. A missing list counts as empty, and stays missing after Remove.
func applyList(old any, present bool, op Op, value any) (changed any, exists bool, err error) {
	list, ok := old.([]any)
	elements, valid := value.([]any)
	if !ok && present || !valid {
		return nil, false, ErrValue
	}
	switch op {
	case Add:
		return append(slices.Clip(list), elements...), true, nil
	case AddUnique:
		in := keysOf(list)
		list = slices.Clip(list)
		var key []byte
		for _, e := range elements {
			if key = AppendKey(key[:0], e); !in[string(key)] {
				in[string(key)] = true
				list = append(list, e)
			}
		}
		return notNil(list), true, nil
	default:
		out := keysOf(elements)
		var key []byte
		kept := slices.DeleteFunc(slices.Clone(list), func(e any) bool {
			key = AppendKey(key[:0], e)
			return out[string(key)]
		})
		return notNil(kept), present, nil
	}
}

// notNil replaces a nil slice with an empty one, which encodes as [] instead of null.
func notNil(list []any) []any {
	if list == nil {
		return []any{}
	}
	return list
}

func keysOf(list []any) map[string]bool {
	keys := map[string]bool{}
	var key []byte
	for _, e := range list {
		if key = AppendKey(key[:0], e); !keys[string(key)] {
			keys[string(key)] = true
		}
	}
	return keys
}

// applyNumber applies Increment or a bitwise operation. A missing number counts as 0. Increment uses integer arithmetic
// if both operands and the sum fit in an int64, and floating point otherwise.
func applyNumber(old any, present bool, op Op, value any) (any, error) {
	number, ok := old.(json.Number)
	if !present {
		number, ok = "0", true
	}
	by, valid := value.(json.Number)
	if !ok || !valid {
		return nil, ErrValue
	}
	a, errA := strconv.ParseInt(string(number), 10, 64)
	b, errB := strconv.ParseInt(string(by), 10, 64)
	integers := errA == nil && errB == nil
	switch sum := a + b; {
	case op == Increment && integers && (sum > a) == (b > 0): // the sum has not overflowed
		return integer(sum), nil
	case op == Increment:
		return addFloats(number, by)
	case !integers:
		return nil, ErrValue
	case op == BitAnd:
		return integer(a & b), nil
	case op == BitOr:
		return integer(a | b), nil
	default:
		return integer(a ^ b), nil
	}
}

func integer(v int64) json.Number { return json.Number(strconv.FormatInt(v, 10)) }

func addFloats(number, by json.Number) (any, error) {
	a, errA := strconv.ParseFloat(string(number), 64)
	b, errB := strconv.ParseFloat(string(by), 64)
	if errA != nil || errB != nil || math.IsInf(a+b, 0) {
		return nil, ErrValue
	}
	text, err := json.Marshal(a + b)
	if err != nil {
		return nil, ErrValue
	}
	return json.Number(text), nil
}

// Get returns the value at a path of keys, and whether it exists.
func Get(value any, path []string) (any, bool) {
	for _, key := range path {
		object, ok := value.(map[string]any)
		if !ok {
			return nil, false
		}
		if value, ok = object[key]; !ok {
			return nil, false
		}
	}
	return value, true
}
