"""Texts and numbers in LaTeX, for tables and for the captions of figures. They need no package.

pdflatex stops at most mathematical signs, Greek letters and rare accents, so these become commands.
"""

import re
import unicodedata

__all__ = ["BREAK", "Caption", "escape_latex", "typeset_numbers", "typeset_prose"]

BREAK = "\N{ZERO WIDTH SPACE}"
"""Marks a place within a word at which a line may end."""

# each character is followed by its formula; none of them needs a package
_FORMULAS = r"""
    α\alpha β\beta γ\gamma δ\delta ε\varepsilon ϵ\epsilon ζ\zeta η\eta θ\theta ϑ\vartheta ι\iota κ\kappa λ\lambda
    μ\mu µ\mu ν\nu ξ\xi οo π\pi ϖ\varpi ρ\rho ϱ\varrho σ\sigma ς\varsigma τ\tau υ\upsilon φ\varphi ϕ\phi χ\chi
    ψ\psi ω\omega ά\acute\alpha έ\acute\varepsilon ή\acute\eta ί\acute\iota ό\acute{o} ύ\acute\upsilon ώ\acute\omega
    Γ\Gamma Δ\Delta Θ\Theta Λ\Lambda Ξ\Xi Π\Pi Σ\Sigma Υ\Upsilon Φ\Phi Ψ\Psi Ω\Omega
    ≥\geq ≤\leq ⩾\geq ⩽\leq ≧\geq ≦\leq ≠\neq ≈\approx ≃\simeq ≅\cong ≡\equiv ∼\sim ∝\propto ≪\ll ≫\gg
    ≰\not\leq ≱\not\geq ≲\stackrel<\sim ≳\stackrel>\sim
    ≺\prec ≻\succ ⪯\preceq ⪰\succeq −- ±\pm ∓\mp ×\times ÷\div ·\cdot ⋅\cdot ∗\ast ∘\circ ⊕\oplus ⊗\otimes ∕/
    √\surd ∞\infty ∑\sum ∏\prod ∫\int ∂\partial ∇\nabla ∆\Delta ′^\prime ″^{\prime\prime} ℓ\ell ⋯\cdots †\dagger
    ∈\in ∉\notin ∋\ni ⊂\subset ⊃\supset ⊆\subseteq ⊇\supseteq ∪\cup ∩\cap ∖\setminus ∅\emptyset
    ∀\forall ∃\exists ¬\neg ∧\wedge ∨\vee ⊥\bot ⊤\top ∣\mid ∥\parallel
    ⌊\lfloor ⌋\rfloor ⌈\lceil ⌉\rceil ⟨\langle ⟩\rangle ℕ\mathbf{N} ℤ\mathbf{Z} ℚ\mathbf{Q} ℝ\mathbf{R}
    →\rightarrow ←\leftarrow ↔\leftrightarrow ↑\uparrow ↓\downarrow ↦\mapsto ⇒\Rightarrow ⇐\Leftarrow ⇔\Leftrightarrow
    ⁰^0 ¹^1 ²^2 ³^3 ⁴^4 ⁵^5 ⁶^6 ⁷^7 ⁸^8 ⁹^9 ⁺^+ ⁻^- ⁿ^n ₀_0 ₁_1 ₂_2 ₃_3 ₄_4 ₅_5 ₆_6 ₇_7 ₈_8 ₉_9 ᵢ_i ⱼ_j ₖ_k ₙ_n ₜ_t
    ⅓\frac13 ⅔\frac23 ⅕\frac15 ⅙\frac16 ⅛\frac18
"""
# LaTeX's default font encoding lacks these, and has no command for the ogonek of ą
_LETTERS_OF_T1 = r"""
    «\guillemotleft »\guillemotright ‹\guilsinglleft ›\guilsinglright „\quotedblbase ‚\quotesinglbase
    Ð\DH ð\dh Þ\TH þ\th Đ\DJ đ\dj Ŋ\NG ŋ\ng Ą\k{A} ą\k{a} Ę\k{E} ę\k{e} Į\k{I} į\k{i} Ǫ\k{O} ǫ\k{o} Ų\k{U} ų\k{u}
"""
_COMMANDS_OF_T1 = {entry[0]: entry[1:] for entry in _LETTERS_OF_T1.split()}
# Unicode's combining marks, and the commands for them
_ACCENTS = dict(
    zip(
        "\u0300\u0301\u0302\u0303\u0304\u0306\u0307\u0308\u030a\u030c\u0323\u0327\u0331",
        "`'^~=u.\"rvdcb",
        strict=True,
    )
)
# pdflatex knows the accented letters of most European languages, but few of the later ones in Unicode
_RARE_LETTER = re.compile(f"[\u01a0-\u0217\u021e-\u0233\u1e00-\u1ef9{''.join(_COMMANDS_OF_T1)}]")
_ESCAPES = str.maketrans(
    {
        **{character: f"\\{character}" for character in "&%$#_{}"},
        **{"\\": r"\textbackslash{}", "~": r"\textasciitilde{}", "^": r"\textasciicircum{}"},
        **{"<": r"\textless{}", ">": r"\textgreater{}", "|": r"\textbar{}"},
        **{entry[0]: f"${entry[1:]}$" for entry in _FORMULAS.split()},
        **dict(zip("ΑΒΕΖΗΙΚΜΝΟΡΤΧ", "ABEZHIKMNOPTX", strict=True)),  # these Greek capitals have no commands
        **{"‛": "‘", "‟": "“", "ʻ": "‘", "ʼ": "’"},  # rare forms of quotation marks and apostrophes
        "[": "{[}",  # a row that begins with a bracket would be read as an option of the line break before it
        BREAK: r"\allowbreak{}",
    }
)


class Caption(str):
    """The caption of a figure, as plain text."""

    __slots__ = ()

    def latex(self) -> str:
        r"""Return the text for LaTeX's command ``\caption``, escaped like that of a table.

        >>> print(Caption("Gains with β = 0.2, and 95 % intervals.").latex())
        Gains with $\beta$~=~0.2, and 95~\% intervals.
        """
        return typeset_prose(self)


def typeset_prose(text: str) -> str:
    """Return sentences in LaTeX. No line breaks at an equals sign, or before a percent sign."""
    return re.sub(r"(?<=\d) (?=\\%)", "~", escape_latex(text)).replace(" = ", "~=~")


def escape_latex(text: str) -> str:
    r"""Return a text in LaTeX. Backquotes mark code, as in Markdown.

    >>> print(escape_latex('`traitor_gain` is "5 %" of the total if β ≥ 2'))
    \texttt{traitor\_gain} is ``5 \%'' of the total if $\beta$ $\geq$ 2
    """
    text = unicodedata.normalize("NFC", text)  # macOS can store an accent apart from its letter
    text = re.sub(r"[\s\x00-\x1f\x7f]", " ", text).translate(_ESCAPES)
    text = re.sub("-(?=-)", "-{}", text)  # -- would become a dash
    text = re.sub(r"^(\s*)\*", r"\1{*}", text)  # LaTeX would read \\ and a leading * as one command
    text = re.sub(r"``?([^`]+)``?", r"\\texttt{\1}", text)
    text = re.sub(r'"([^"]*)"', r"``\1''", text)
    text = re.sub("(?<=[!?])`", "{}`", text)  # !` would become ¡
    return _RARE_LETTER.sub(lambda found: _typeset_rare_letter(found[0]), text)


def _typeset_rare_letter(letter: str) -> str:
    r"""Return a letter or quotation mark that pdflatex lacks. XeLaTeX and LuaLaTeX take it from the document's font.

    >>> print(_typeset_rare_letter("ệ"))
    \ifdefined\Umathchar ệ\else{\d{\^{e}}}\fi{}
    """
    if letter in _COMMANDS_OF_T1:
        substitute = rf"\fontencoding{{T1}}\selectfont{_COMMANDS_OF_T1[letter]}"
    else:
        substitute, *marks = list(unicodedata.normalize("NFD", letter))
        for mark in reversed(marks):  # an accent above the letter must come first
            if mark in _ACCENTS:
                substitute = rf"\{_ACCENTS[mark]}{{{substitute}}}"
    return rf"\ifdefined\Umathchar {letter}\else{{{substitute}}}\fi{{}}"


def typeset_numbers(numbers: str) -> str:
    r"""Return numbers in LaTeX, with minus signs and powers of ten.

    >>> print(typeset_numbers("-0.5 (-1.5e-07 to 2)"))
    $-$0.5 ($-$1.5$\cdot 10^{-7}$ to 2)
    """
    text = numbers.replace("≥", r"$\geq$").replace("†", r"\rlap{$^\dagger$}")
    text = re.sub(r"(?<![\w.])-(?=[\d∞])", "$-$", text)  # the sign of a number, but not that of an exponent
    text = text.replace("–", "--").replace("∞", r"$\infty$")
    return re.sub(r"e([+-]\d+)", lambda power: rf"$\cdot 10^{{{int(power[1])}}}$", text)
