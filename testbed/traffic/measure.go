package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math"
	"net/http"
)

// tolerance is the allowed deviation from the target share, in percentage points.
const tolerance = 0.5

// measure makes 'load' count its next requests, prints the result, and fails if the share misses the target.
func measure(args []string) error {
	flags := flag.NewFlagSet("measure", flag.ExitOnError)
	control := flags.String("control", "127.0.0.1:8001", "where 'load' listens")
	requests := flags.Int("requests", 100_000, "number of requests to count")
	image := flags.String("new", "", "image of the new version")
	want := flags.Float64("want", 0, "expected percentage of requests without the header that reach the new version")
	random := flags.Bool("random", false, "the gateway picks a version at random, so count more requests if needed")
	forged := flags.Bool("forged", false, "the header must not affect which version a request reaches")
	_ = flags.Parse(args)
	if *random {
		*requests = max(*requests, sampleSize(*want))
	}
	answer, err := http.Get(fmt.Sprintf("http://%s/?requests=%d", *control, *requests))
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil {
		return err
	}
	var seen tally
	if err := json.Unmarshal(body, &seen); err != nil {
		return fmt.Errorf("%s: %w: %.200s", answer.Status, err, body)
	}
	if *forged {
		return measureForged(seen, *image, *want)
	}
	share := percent(seen.Without, *image)
	fmt.Printf("expected %.1f %%, measured %.2f %% of %d requests", *want, share, sum(seen.Without))
	wrong := math.Abs(share-*want) > tolerance
	// The tolerance must not hide a version that receives no requests at all, or that should receive none
	wrong = wrong || (share == 0) != (*want == 0) || (share == 100) != (*want == 100)
	if len(seen.With) > 0 {
		matched := percent(seen.With, *image)
		fmt.Printf("; with the header: %.2f %% of %d", matched, sum(seen.With))
		wrong = wrong || matched < 100
	}
	fmt.Printf("; %d failed\n", sum(seen.Failed))
	if wrong {
		return fmt.Errorf("the share differs from the target: %s", body)
	}
	return seen.failure()
}

// sampleSize returns the number of requests at which the tolerance is 3.5 standard deviations. A correct gateway then
// fails one measurement in 2,000.
func sampleSize(percentage float64) int {
	return int(percentage * (100 - percentage) * math.Pow(3.5/tolerance, 2))
}

func percent(counts map[string]int, image string) float64 {
	return 100 * float64(counts[image]) / float64(sum(counts))
}
