# Leaving names the command that has not finished.
see PAUSE
type :wait deployment/web --for=delete
press enter
see waiting for deployment/web to be gone
press q
ends 0
