// Unit tests that share a process share its page. Each file starts with an empty one, whatever the file before it left there.
document.body.replaceChildren()
