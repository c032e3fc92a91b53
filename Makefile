# make run    install accord in .venv, and run the study mechanisms into results/mechanisms
# make run STUDY=bluffs  run a whole study into results/bluffs; OUT=FOLDER alone runs the study traitors
# make watch  install the packages for the browser, and open the page with all models
# make test   run the quick tier of the tests (about two minutes); SEED=7 tries another order and other examples
# make test-all  run all tests, including the heavy ones that CI leaves out
# make test-rest  run the tests that are neither quick nor heavy
# make test-wheel  install the wheel as a user does, and try it without extras and in the browser
# make test-oldest  run the contract tests with Python 3.11 and the oldest versions of the dependencies
# make lint   check style and types
# make docs   build the manual as a site; open build/site/index.html
# make generate  write the reference pages and models/typed.pyi again from the code
# make bench  run the benchmarks (more than an hour)
# make mutations ARGS="--seed 5"  plant faults in the core and the economic code, and count those that make test catches
# make clean  remove the environment and build files

IS_NEW_ENOUGH = -c 'import sys; sys.exit(sys.version_info < (3, 11))'
# By default, use the first interpreter that is new enough. To choose another one: make test PYTHON=python3.12
PYTHON ?= $(shell for each in python3 python3.15 python3.14 python3.13 python3.12 python3.11; do \
	$$each $(IS_NEW_ENOUGH) 2>/dev/null && echo $$each && break; done)
# The interpreter of make test-oldest and make lint. Given a version number, uv finds or downloads one.
OLDEST ?= 3.11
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
INSTALL = $(VENV)/bin/python -m pip install --quiet --no-compile --constraint constraints.txt --editable

# Run the study $(1) into the folder $(2). Start afresh only if a dry run refuses to continue it, with the exit code 2.
define run_study
@if [ -d $(2) ]; then refusal=$$($(VENV)/bin/accord run $(1) --out $(2) $(ARGS) --dry-run 2>&1); fi; \
if [ $$? = 2 ]; then echo "$$refusal"; afresh=--overwrite; else afresh=; fi; set -x; \
$(VENV)/bin/accord run $(1) --out $(2) --workers $(WORKERS) $(ARGS) $$afresh
endef

# A failed `python -m venv` leaves an interpreter without pip, which the next call must not take for an environment.
.DELETE_ON_ERROR:
.PHONY: run watch test quick test-all test-rest wheel test-wheel test-oldest tools lint docs generate bench mutations clean check-python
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

TESTING = test test-all test-rest test-wheel test-oldest mutations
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

quick: test

test-rest: $(VENV)/with-test-all docs
	$(VENV)/bin/python $(PYTEST) --numprocesses logical --tier rest $(ARGS)

# Many heavy tests wait for servers and workers, so there is one process more than there are cores.
test-all: $(VENV)/with-test-all docs
	$(VENV)/bin/python $(PYTEST) --numprocesses $$(($$(getconf _NPROCESSORS_ONLN) + 1)) $(ARGS)

# Protocols, rules and theory hardly use other packages, so their tests are not repeated with other versions.
CONTRACTS = tests/contracts/test_models.py tests/contracts/test_mesa_habits.py tests/models/test_agreement.py \
	tests/models/test_mesa_bridge.py tests/models/mesa_model tests/models/society tests/experiments/test_sweeps.py
# These reach the remaining code that differs for Mesa 3.3, or for an installation without numba.
FALLBACKS = tests/agents/party/test_lies.py tests/analysis/browser/test_mesa_page.py tests/analysis/runs/test_reporters.py \
	tests/contracts/test_defaults.py tests/contracts/test_present_links.py \
	tests/models/price_ledger/test_arrays.py tests/models/test_batch_run.py

test-oldest: $(VENV)-oldest/ready
	$(VENV)-oldest/bin/python $(PYTEST) -p no:cacheprovider -W ignore::DeprecationWarning $(CONTRACTS) $(FALLBACKS) $(ARGS)

wheel: $(VENV)/with-uv
	$(UV) venv --clear --python $(VENV)/bin/python $(VENV)-wheel
	$(UV) build --python $(VENV)-wheel --out-dir $(VENV)-wheel
	$(UV) pip install --python $(VENV)-wheel $(VENV)-wheel/*.whl

test-wheel: wheel
	$(VENV)-wheel/bin/python -I tests/installed/without_extras.py
	$(UV) pip install --python $(VENV)-wheel "$$(echo $(VENV)-wheel/*.whl)[browser]"
	$(VENV)-wheel/bin/python -I tests/installed/scenes.py
	$(UV) pip install --python $(VENV) --constraint constraints.txt playwright
	$(VENV)/bin/python -m tests.installed.pages $(VENV)-wheel/bin/python

# Install everything for CI, one part after another, because two installations of accord disturb each other.
tools: $(VENV)/with-test-all $(VENV)-oldest/ready $(VENV)-lint/ready

lint: $(VENV)-lint/ready .types/accord
	$(VENV)-lint/bin/ruff check .
	$(VENV)-lint/bin/ruff format --check .
	$(VENV)-lint/bin/mypy

# Each build starts anew, because the navigation of all pages depends on docs/contents.md.
docs: $(VENV)/with-docs
	rm -rf build/site build/doctrees
	$(VENV)/bin/python -m sphinx --quiet -W --keep-going -c docs -d build/doctrees . build/site

generate: $(VENV)/with-test-all
	$(VENV)/bin/python -m docs.generate

bench: $(VENV)/with-bench
	$(VENV)/bin/python -m benchmarks

mutations: $(VENV)/with-mutations
	$(VENV)/bin/python -m benchmarks.mutations $(ARGS)

clean:
	rm -rf $(VENV) $(VENV)-oldest $(VENV)-lint $(VENV)-wheel .venv-ci* .types build *.egg-info

PRINT_VERSION = -c 'import sys; print("%d.%d" % sys.version_info[:2])'
check-python:
	@test ! -e $(VENV)/bin/python || $(VENV)/bin/python -c 'import pip' 2>/dev/null || \
		{ echo "$(VENV) has no pip; delete this folder, and run make again" >&2; exit 1; }
ifneq ($(origin PYTHON),file) # the user has chosen it
	@test -e $(VENV)/bin/python || exit 0; \
	wanted=$$($(PYTHON) $(PRINT_VERSION)) && found=$$($(VENV)/bin/python $(PRINT_VERSION)) || exit 1; \
	test $$wanted = $$found || { echo "PYTHON=$(PYTHON) is Python $$wanted, but $(VENV) has Python $$found;" \
		"add VENV=.venv-$$wanted, or delete $(VENV) first" >&2; exit 1; }
endif

# The links of a failed attempt must go, because venv would keep them even if they lead to another interpreter.
$(VENV)/bin/python: | check-python
	@$(or $(PYTHON),false) $(IS_NEW_ENOUGH) || { echo "accord needs Python 3.11 or newer; name one with make PYTHON=..." >&2; exit 1; }
	@rm -f $@ $@3 $@3.*
	$(PYTHON) -m venv $(VENV)

$(VENV)/with-run: $(VENV)/bin/python pyproject.toml constraints.txt
	$(INSTALL) '.[fast]'
	$(COMPILE)
	touch $@

$(VENV)/with-%: $(VENV)/bin/python pyproject.toml constraints.txt
	$(INSTALL) '.[fast,$*]'
	touch $@

# Both extras include others, which make need not install again.
$(VENV)/with-test: $(VENV)/bin/python pyproject.toml constraints.txt
	$(INSTALL) '.[test]'
	$(COMPILE)
	touch $@ $(VENV)/with-run

# The optional packages are many, and uv installs them in a fifth of the time. But it does not read pip's configuration.
UV = $(VENV)/bin/uv --quiet
$(VENV)/with-uv: $(VENV)/bin/python pyproject.toml constraints.txt
	$(VENV)/bin/python -m pip install --quiet --constraint constraints.txt uv
	touch $@

$(VENV)/with-test-all: $(VENV)/with-uv
	$(UV) pip install --python $(VENV) --constraint constraints.txt --editable '.[test-all]' || $(INSTALL) '.[test-all]'
	touch $@ $(addprefix $(VENV)/with-,run browser docs test)

RUNNERS = pytest pytest-randomly pytest-xdist hypothesis openpyxl psutil

$(VENV)-oldest/ready: $(VENV)/with-uv
	$(UV) venv --clear --python $(OLDEST) $(@D)
	$(UV) pip install --python $(@D) --resolution lowest-direct --editable .
	$(UV) pip install --python $(@D) --editable '.[browser]'
	$(UV) pip install --python $(@D) --constraint constraints.txt $(RUNNERS)
	touch $@

# mypy checks the code for Python 3.11, so it needs the versions of numpy and SciPy that support this Python.
$(VENV)-lint/ready: $(VENV)/with-uv
	$(UV) venv --clear --python $(OLDEST) $(@D)
	$(UV) pip install --python $(@D) --constraint constraints.txt --editable '.[lint]'
	touch $@

# a link that lets mypy treat the repository root as the package accord
.types/accord:
	mkdir -p .types
	ln -sfn .. .types/accord
