// Command traffic provides both sides of a gateway test: the backend servers, and a load generator that counts which
// version responds.
package main

import (
	"fmt"
	"os"
)

const usage = `usage: traffic COMMAND --help

  serve      respond with the image name and the response of another app, until a few seconds after SIGTERM
  load       send requests at a steady rate until terminated
  measure    count the next requests of 'load', and check the new version's share
`

func main() {
	commands := map[string]func([]string) error{"serve": serve, "load": load, "measure": measure}
	if len(os.Args) < 2 || commands[os.Args[1]] == nil {
		fmt.Fprint(os.Stderr, usage)
		os.Exit(2)
	}
	if err := commands[os.Args[1]](os.Args[2:]); err != nil {
		fmt.Fprintf(os.Stderr, "traffic %s: %v\n", os.Args[1], err)
		os.Exit(1)
	}
}
