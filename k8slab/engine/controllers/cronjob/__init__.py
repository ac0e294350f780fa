"""The CronJob controller, which creates a Job at each scheduled time."""

from k8slab.engine.controllers.cronjob.cronjob import CronJobController

__all__ = ["CronJobController"]
