"""Build both runs of every scene, with their views. `make test-wheel` runs this script after adding `browser`."""

from contextlib import chdir
from tempfile import TemporaryDirectory

from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import scenes, views_in
from accord.models import models


def build_scene(scene):
    for side in (scene.side, scene.counterpart):
        playback = Playback(models[side.run.model], side.address.at(scene.step))
        charts = [view(playback) for view in views_in(scene, playback.model)]
        assert charts, scene.name


if __name__ == "__main__":
    with TemporaryDirectory() as folder, chdir(folder):
        for scene in scenes().values():
            build_scene(scene)
    print(f"built {len(scenes())} scenes")
