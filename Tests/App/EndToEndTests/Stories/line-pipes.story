# Output is filtered and saved to a file.
see PAUSE
press :
type $ sudo kubectl get deploy web -o yaml | grep image: > $DIR/image.txt
press enter
see wrote | bytes
holds image.txt image: nginx:1.27
