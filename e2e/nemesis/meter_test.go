package main

import (
	"strconv"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

func at(second int64) time.Time { return time.Unix(second, 0) }

func message(seq wire.Seq, body int) *client.Message {
	return &client.Message{Seq: seq, Body: []byte(strconv.Itoa(body))}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestMeterFindsWrongMessages(t *testing.T) {
	for name, got := range map[string][]*client.Message{
		"skipped":         {message(2, 2)},
		"delivered twice": {message(1, 1), message(1, 1)},
		"stored twice":    {message(1, 1), message(2, 1)},
		"never sent":      {message(1, 1), message(2, 2), message(3, 3)},
	} {
		m, s := &meter{}, &stream{}
		r := m.addReader(s, "ann")
		m.sending(s, at(1))
		m.sending(s, at(2))
		for i, one := range got {
			if err := m.delivered(r, one, at(3)); (err != nil) != (i == len(got)-1) {
				t.Errorf("%s: delivery %d: %v", name, i+1, err)
			}
		}
		if m.acknowledged(s, 1, at(3)) == nil {
			t.Error("the second send may take the place of the first")
		}
	}
}

func TestMeterCountsFromItsStart(t *testing.T) {
	m, s := &meter{}, &stream{}
	r := m.addReader(s, "ann")
	expect := func(want reading) {
		t.Helper()
		if got := m.read(); got != want {
			t.Fatalf("got %+v, want %+v", got, want)
		}
	}
	m.sending(s, at(1))
	m.restart(at(10))
	expect(reading{missing: 1, waiting: 1})

	must(t, m.acknowledged(s, 1, at(12)))
	must(t, m.delivered(r, message(1, 1), at(13)))
	expect(reading{pauses: pauses{2 * time.Second, 3 * time.Second}, deliveries: 1, waiting: 1})

	m.sending(s, at(14))
	must(t, m.acknowledged(s, 2, at(15)))
	must(t, m.delivered(r, message(2, 2), at(18)))
	expect(reading{pauses: pauses{2 * time.Second, 4 * time.Second}, deliveries: 2, resumed: 8 * time.Second})

	m.restart(at(20))
	expect(reading{deliveries: 2, waiting: 1})
}
