# make run    install accord in .venv, and run the study mechanisms into results/mechanisms
# make run STUDY=bluffs  run a whole study into results/bluffs; OUT=FOLDER alone runs the study traitors
# make watch  install the packages for the browser, and open the page with all models
# make test   run the quick tier of the tests (up to three minutes); SEED=7 tries another order and other examples
# make test-all  run all tests, including the heavy ones that CI leaves out
# make test-wheel  install the wheel as a user does, and try it without extras and in the browser
# make lint   check style and types
# make docs   build the manual as a site; open build/site/index.html
# make generate  write the reference pages and models/typed.pyi again from the code
# make bench  run the benchmarks (more than an hour)
# make mutations ARGS="--seed 5"  plant faults in the core and the economic code, and count those that make test catches
# make clean  remove the environment and build files

PYTHON_VERSION = 3.15
# The interpreter that creates the environment. To choose another one: make test PYTHON=python3.16
PYTHON ?= $(if $(call is_new_enough,python3),python3,python$(PYTHON_VERSION))
VENV ?= .venv
STUDY ?= traitors
OUT ?= results/$(STUDY)
WORKERS ?= 2
SEED ?= 0
ARGS ?=

export PIP_DISABLE_PIP_VERSION_CHECK = 1
unexport PYTHONDONTWRITEBYTECODE # let Python store compiled modules, because the tests start many processes
# pip would take minutes to compile all modules of the dependencies, so COMPILE does this only for the main ones
COMPILE = $(VENV)/bin/python -c 'import mesa, pyarrow.parquet, pydantic.main, scipy.stats, seaborn, typer'
INSTALL = $(VENV)/bin/python -m pip install --quiet --no-compile --constraint constraints.txt
UV = $(VENV)/bin/uv --quiet

is_new_enough = $(shell $(1) -c 'import sys; sys.exit(sys.version_info < ($(subst .,$(COMMA),$(PYTHON_VERSION))))' 2>/dev/null && echo yes)
COMMA = ,

# Run the study $(1) into the folder $(2). Start afresh only if a dry run refuses to continue it, with the exit code 2.
define run_study
@if [ -d $(2) ]; then refusal=$$($(VENV)/bin/accord run $(1) --out $(2) $(ARGS) --dry-run 2>&1); fi; \
if [ $$? = 2 ]; then echo "$$refusal"; afresh=--overwrite; else afresh=; fi; set -x; \
$(VENV)/bin/accord run $(1) --out $(2) --workers $(WORKERS) $(ARGS) $$afresh
endef

# A failed `python -m venv` leaves an interpreter without pip, which the next call must not take for an environment.
.DELETE_ON_ERROR:
.PHONY: run watch test test-all wheel test-wheel lint docs generate bench mutations clean check-python
run: $(VENV)/with-run
ifeq ($(origin STUDY) $(origin OUT),file file) # neither was given
	$(call run_study,mechanisms,results/mechanisms)
	@echo "figure   results/mechanisms/figures/ledger-entries.png"
	@echo "next     Does a bluff pay in a negotiation?"
	@echo "           make run STUDY=bluffs"
	@echo "         What do lying traders cost a market?"
	@echo "           make run STUDY=market-liars"
	@echo "         How many traitors does consensus tolerate?"
	@echo "           make run STUDY=byzantine-threshold ARGS=--small"
	@echo "         Which other studies are there, and how many runs do they have?"
	@echo "           $(VENV)/bin/accord list studies"
else
	$(call run_study,$(STUDY),$(OUT))
endif

watch: $(VENV)/with-browser
	$(VENV)/bin/accord watch $(ARGS)

TESTING = test test-all test-wheel mutations
# The tests keep all cores busy, so further threads for matrices would only wait for each other.
$(TESTING): export OPENBLAS_NUM_THREADS = 1
# glibc keeps freed memory (64 and 256 MB), instead of asking the kernel again for each array or figure.
$(TESTING): export MALLOC_TOP_PAD_ = 67108864
$(TESTING): export MALLOC_TRIM_THRESHOLD_ = 268435456
# The tests write many small files, which is faster in memory. Linux has this folder, but containers give it little room.
ifneq ($(shell df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 && $$4 > 8000000'),)
$(TESTING): export TMPDIR ?= /dev/shm
endif

PYTEST = -m pytest --randomly-seed=$(SEED) --hypothesis-seed=$(SEED)

# The other tiers keep Python's random hashes, so that they notice results that differ between processes.
test: export PYTHONHASHSEED = $(SEED)
test: $(VENV)/with-test
	$(VENV)/bin/python $(PYTEST) --numprocesses logical --tier quick $(ARGS)

# Many heavy tests wait for servers and workers, so there is one process more than there are cores.
test-all: $(VENV)/with-dev docs
	$(VENV)/bin/python $(PYTEST) --numprocesses $$(($$(getconf _NPROCESSORS_ONLN) + 1)) $(ARGS)

# The wheel gets an empty environment and no constraints, as with a user.
wheel: $(VENV)/with-dev
	$(UV) venv --clear --python $(VENV)/bin/python $(VENV)-wheel
	$(UV) build --python $(VENV)-wheel --out-dir $(VENV)-wheel
	$(UV) pip install --python $(VENV)-wheel $(VENV)-wheel/*.whl

# If the scripts of the latest Solara cannot be installed, the extra brings an earlier one. The last two lines try the latest.
test-wheel: wheel
	$(VENV)-wheel/bin/python -I tests/installed/without_extras.py
	$(UV) pip install --python $(VENV)-wheel "$$(echo $(VENV)-wheel/*.whl)[browser]"
	$(VENV)-wheel/bin/python -I tests/installed/scenes.py
	$(VENV)/bin/python -m tests.installed.pages $(VENV)-wheel/bin/python
	$(UV) pip install --python $(VENV)-wheel --upgrade solara
	$(VENV)/bin/python -m tests.installed.pages $(VENV)-wheel/bin/python --nearest-scripts

lint: $(VENV)/with-dev .types/accord
	$(VENV)/bin/ruff check .
	$(VENV)/bin/ruff format --check .
	$(VENV)/bin/mypy

# Each build starts anew, because the navigation of all pages depends on docs/contents.md.
docs: $(VENV)/with-dev
	rm -rf build/site build/doctrees
	$(VENV)/bin/python -m sphinx --quiet -W --keep-going -c docs -d build/doctrees . build/site

generate: $(VENV)/with-dev
	$(VENV)/bin/python -m docs.generate

bench: $(VENV)/with-dev
	$(VENV)/bin/python -m benchmarks

mutations: $(VENV)/with-mutations
	$(VENV)/bin/python -m benchmarks.mutations $(ARGS)

clean:
	rm -rf $(VENV) $(VENV)-wheel .venv-ci* .types build *.egg-info

check-python:
ifeq ($(wildcard $(VENV)/bin/python),)
	$(if $(call is_new_enough,$(PYTHON)),,$(error accord needs Python $(PYTHON_VERSION) or newer; docs/install.md says how to get it))
else
	$(if $(call is_new_enough,$(VENV)/bin/python),,$(error accord needs Python $(PYTHON_VERSION) or newer, but $(VENV) has an older one; delete this folder, and run make again))
	@$(VENV)/bin/python -c 'import pip' 2>/dev/null || { echo "$(VENV) has no pip; delete this folder, and run make again" >&2; exit 1; }
endif

# The links of a failed attempt must go, because venv would keep them even if they lead to another interpreter.
$(VENV)/bin/python: | check-python
	@rm -f $@ $@3 $@3.*
	$(PYTHON) -m venv $(VENV)

$(VENV)/with-run: $(VENV)/bin/python pyproject.toml constraints.txt
	$(INSTALL) --editable '.[fast]'
	$(COMPILE)
	touch $@

$(VENV)/with-browser: $(VENV)/bin/python pyproject.toml constraints.txt
	$(INSTALL) --editable '.[browser,fast]'
	touch $@

$(VENV)/with-test: $(VENV)/bin/python pyproject.toml constraints.txt
	$(INSTALL) --editable '.[fast,grid]' --group test
	$(COMPILE)
	touch $@ $(VENV)/with-run

$(VENV)/with-mutations: $(VENV)/with-test
	$(INSTALL) --group mutations
	touch $@

# These packages are many, and uv installs them in a fifth of the time. But it does not read pip's configuration.
EVERYTHING = --editable '.[browser,cluster,fast,grid,league,learning,search,sensitivity]' --group dev
$(VENV)/with-dev: $(VENV)/bin/python pyproject.toml constraints.txt
	$(INSTALL) uv
	$(UV) pip install --python $(VENV) --constraint constraints.txt $(EVERYTHING) || $(INSTALL) $(EVERYTHING)
	touch $@ $(addprefix $(VENV)/with-,run browser test)

# a link that lets mypy treat the repository root as the package accord
.types/accord:
	mkdir -p .types
	ln -sfn .. .types/accord
