package main

import (
	"fmt"
	"image/color"
	"math"
	"os"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
)

// The dimensions of plots and their lines.
const (
	plotWidth  = 18 * vg.Centimeter
	plotHeight = 9 * vg.Centimeter
	lineWidth  = vg.Length(2)
)

// seriesColor returns the color of line i. The colors also differ in brightness.
func seriesColor(i int) color.Color {
	all := []color.Color{
		color.RGBA{R: 0x1b, G: 0x5e, B: 0x9c, A: 0xff},
		color.RGBA{R: 0xe0, G: 0x8a, B: 0x1e, A: 0xff},
		color.RGBA{R: 0x7f, G: 0xb8, B: 0x7a, A: 0xff},
	}
	return all[i%len(all)]
}

// newPlot returns an empty plot.
func newPlot(title, x, y string) *plot.Plot {
	p := plot.New()
	p.Title.Text, p.X.Label.Text, p.Y.Label.Text = title, x, y
	for _, f := range []*font.Font{
		&p.Title.TextStyle.Font, &p.X.Label.TextStyle.Font, &p.Y.Label.TextStyle.Font,
		&p.X.Tick.Label.Font, &p.Y.Tick.Label.Font, &p.Legend.TextStyle.Font,
	} {
		f.Variant = "Sans"
	}
	p.Title.Padding = vg.Points(6)
	p.Legend.Top = true
	p.Y.Tick.Marker = plot.TickerFunc(thousands)
	return p
}

// thousands returns the default ticks, with thousands separators in their labels.
func thousands(low, high float64) []plot.Tick {
	ticks := plot.DefaultTicks{}.Ticks(low, high)
	for i := range ticks {
		if ticks[i].Label != "" {
			ticks[i].Label = number(ticks[i].Value, decimals(ticks[i].Value))
		}
	}
	return ticks
}

// decimals returns the number of decimal places for a tick's label.
func decimals(v float64) int {
	if v == math.Trunc(v) {
		return 0
	}
	return 1
}

// line is one line of a chart.
type line struct {
	name   string
	points plotter.XYs
}

// curves is a line chart with a logarithmic Y axis.
type curves struct {
	title, x, y string
	lines       []line
}

func (c *curves) draw() (*plot.Plot, error) {
	p := newPlot(c.title, c.x, c.y)
	p.Y.Scale = plot.LogScale{}
	p.Y.Tick.Marker = plot.LogTicks{Prec: -1}
	p.X.Tick.Marker = plot.TickerFunc(thousands)
	p.Legend.Left = true
	p.X.Min = 0
	p.Add(plotter.NewGrid())
	for i, l := range c.lines {
		drawn, points, err := plotter.NewLinePoints(l.points)
		if err != nil {
			return nil, fmt.Errorf("draw %q: %w", c.title, err)
		}
		drawn.Color, points.Color = seriesColor(i), seriesColor(i)
		drawn.Width = lineWidth
		p.Add(drawn, points)
		p.Legend.Add(l.name, drawn)
	}
	p.Y.Min, p.Y.Max = math.Pow10(int(math.Floor(math.Log10(p.Y.Min)))), math.Pow10(int(math.Ceil(math.Log10(p.Y.Max))))
	return p, nil
}

// save writes the chart. If the chart has no points, save removes the file instead.
func (c *curves) save(path string) error {
	if len(c.lines[0].points) == 0 {
		return os.RemoveAll(path)
	}
	p, err := c.draw()
	if err != nil {
		return err
	}
	if err := p.Save(plotWidth, plotHeight, path); err != nil {
		return fmt.Errorf("write the plot %s: %w", path, err)
	}
	return nil
}
