"""Start one learner's server. Copies of the configuration file of earlier releases run this script."""

from k8slab.kernel.hub import main

if __name__ == "__main__":
    main()
