//go:build linux

package main

import (
	"encoding/binary"
	"encoding/json"
	"io"
	"testing"
	"testing/synctest"
	"time"
)

// packets is both ends of a link: it sends a numbered packet every millisecond, and checks those that arrive.
type packets struct {
	t             *testing.T
	began         time.Time
	sent, arrived int
}

func (p *packets) Read(b []byte) (int, error) {
	if p.sent == 10_000 {
		return 0, io.EOF
	}
	time.Sleep(time.Millisecond) // virtual time: the test runs under synctest
	p.sent++
	binary.BigEndian.PutUint16(b, uint16(p.sent))
	return 2, nil
}

func (p *packets) Write(b []byte) (int, error) {
	p.arrived++
	if took := time.Since(p.began) - time.Duration(binary.BigEndian.Uint16(b))*time.Millisecond; took != 50*time.Millisecond {
		p.t.Errorf("a packet took %v", took)
	}
	return len(b), nil
}

func TestRelayDelaysAndDrops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &packets{t: t, began: time.Now()}
		relay(p, p, 50*time.Millisecond, 0.2)
		if lost := p.sent - p.arrived; lost < 1700 || lost > 2300 { // 7.5 standard deviations
			t.Errorf("%d of %d packets were lost", lost, p.sent)
		}
	})
}

func TestSamples(t *testing.T) {
	var s samples
	for i := 200; i > 0; i-- {
		s.add(time.Duration(i) * time.Millisecond)
	}
	if got, err := json.Marshal(&s); string(got) != `{"p50":100,"p99":198,"max":200,"samples":200}` {
		t.Error(string(got), err)
	}
}
