changed-settings:
  question: You change the price from 4 to 5 in the ConfigMap. What does the Pod see two minutes later?
  choices:
  - text: The page and the variable both show 5
    why: The file is updated, but the environment of a running process is not.
  - text: The page and the variable both still show 4
    why: The variable is unchanged, but the kubelet has updated the mounted file.
  - text: The page shows 5, and the variable is still 4
    right: true
    why: The kubelet updates mounted files. Environment variables are set when the container starts.

what-stays:
  question: The container restarts, and then the Pod is replaced. Which of the three files are left at the end?
  choices:
  - text: All three
    why: A new container starts with only the files from its image.
  - text: The ones in the `emptyDir` volume and in the claim
    why: An `emptyDir` volume survives a container restart, but it is deleted with its Pod.
  - text: Only the one in `/data`
    right: true
    why: The claim and its volume exist independently of any Pod.
