# make run    install accord in .venv, run the studies bluffs, traitors and reputation (small version), and write results/
# make watch  install the packages for the browser, and open the page with all models
# make quick  install the packages for the tests, and run those without the marker `slow` (at most four minutes)
# make test   run all tests
# make lint   check style and types
# make docs   build the manual as a site; open build/site/index.html
# make bench  run the benchmarks (more than an hour)
# make mutations ARGS="--seed 5"  plant faults in the economic code, and count those that the quick tests catch
# make clean  remove the environment and build files

# By default, use the first interpreter that is new enough. To choose another one: make test PYTHON=python3.12
PYTHON ?= $(shell for each in python3 python3.14 python3.13 python3.12 python3.11; do \
	$$each -c 'import sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null && echo $$each && break; done)
VENV ?= .venv
STUDY ?= traitors
OUT ?= results/$(STUDY)
WORKERS ?= 2
ARGS ?=

export PIP_DISABLE_PIP_VERSION_CHECK = 1
unexport PYTHONDONTWRITEBYTECODE # let Python store compiled modules, because the tests start many processes
# without --no-compile, pip would compile many modules that accord never imports, which takes minutes
INSTALL = $(VENV)/bin/python -m pip install --quiet --no-compile --constraint constraints.txt --editable

.PHONY: run watch quick test lint docs bench mutations clean
run: $(VENV)/with-run
ifeq ($(origin STUDY) $(origin OUT),file file) # neither was given
	$(VENV)/bin/accord run bluffs --out results/bluffs --workers $(WORKERS) $(ARGS)
endif
	$(VENV)/bin/accord run $(STUDY) --out $(OUT) --workers $(WORKERS) $(ARGS)
ifeq ($(origin STUDY) $(origin OUT),file file) # neither was given
	$(VENV)/bin/accord run reputation --small --out results/reputation --workers $(WORKERS) $(ARGS)
endif

watch: $(VENV)/with-browser
	$(VENV)/bin/accord watch $(ARGS)

# The tests keep all cores busy, so further threads for matrices would only wait for each other.
test quick mutations: export OPENBLAS_NUM_THREADS = 1
# glibc keeps freed memory (64 and 256 MB), instead of asking the kernel again for each array or figure.
test quick mutations: export MALLOC_TOP_PAD_ = 67108864
test quick mutations: export MALLOC_TRIM_THRESHOLD_ = 268435456
# The tests write many small files, which is faster in memory. Linux has this folder, but containers give it little room.
ifneq ($(shell df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 && $$4 > 8000000'),)
test quick mutations: export TMPDIR ?= /dev/shm
endif

test: $(VENV)/with-test
	$(VENV)/bin/python -m pytest -n logical $(ARGS)

quick: $(VENV)/with-test
	$(VENV)/bin/python -m pytest -n logical --assert=plain -m "not slow" $(ARGS)

lint: $(VENV)/with-lint .types/accord
	$(VENV)/bin/ruff check .
	$(VENV)/bin/ruff format --check .
	$(VENV)/bin/mypy

# Each build starts anew, because the navigation of all pages depends on docs/README.md.
docs: $(VENV)/with-docs
	rm -rf build/site build/doctrees
	$(VENV)/bin/python -m sphinx --quiet -W --keep-going -c docs -d build/doctrees . build/site

bench: $(VENV)/with-bench
	$(VENV)/bin/python -m benchmarks

mutations: $(VENV)/with-mutations
	$(VENV)/bin/python -m benchmarks.mutations $(ARGS)

clean:
	rm -rf $(VENV) .types build *.egg-info

$(VENV)/bin/python:
	@test -n "$(PYTHON)" || { echo "accord needs Python 3.11 or newer; name one with make PYTHON=..." >&2; exit 1; }
	$(PYTHON) -m venv $(VENV)

$(VENV)/with-run: $(VENV)/bin/python pyproject.toml constraints.txt
	$(INSTALL) '.[fast]'
	touch $@

$(VENV)/with-%: $(VENV)/bin/python pyproject.toml constraints.txt
	$(INSTALL) '.[fast,$*]'
	touch $@

# a link that lets mypy treat the repository root as the package accord
.types/accord:
	mkdir -p .types
	ln -sfn .. .types/accord
