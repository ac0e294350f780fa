"drop -y in `apt-get install -y kubeadm='1.36.4-*'` (2)": The flag only skips a confirmation.
"drop -y in `apt-get install -y kubeadm='1.36.4-*'`": The flag only skips a confirmation.
"drop -y in `apt-get install -y kubelet='1.36.4-*' kubectl='...`": The flag only skips a confirmation.
"drop `apt-get install -y kubeadm='1.36.4-*'` (2)": On the workers, the task asks only for the new kubelet.
"drop `apt-mark hold kubeadm kubelet kubectl`": The task does not ask to hold the packages.
"drop `apt-mark hold kubeadm`": The task does not ask to hold the packages.
"drop `apt-mark unhold kubeadm`": The lab enforces a hold only after apt-mark has changed one, so the upgrade is the same.
"drop `kubeadm upgrade node`": On the workers, the task asks only for the new kubelet.
"drop `systemctl daemon-reload`": The patch release does not change the kubelet's unit.
"drop kubeadm='1.36.4-*' in `apt-get install -y kubeadm='1.36.4-*'` (2)": On the workers, the task asks only for the new kubelet.
"drop kubectl='1.36.4-*' in `apt-get install -y kubelet='1.36.4-*' kubectl='...`": The task does not ask to upgrade kubectl.
