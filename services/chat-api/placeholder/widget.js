// Stands in for the chat's loader in a program that was built without it.
console.error("Deskbell: this server was built without the chat widget. Run `make web`, rebuild the server, and reload.", __SERVED__);
