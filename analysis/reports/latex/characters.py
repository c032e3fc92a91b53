"""Texts and numbers in LaTeX. pdflatex stops at most mathematical signs and Greek letters, so they become commands."""

import re

__all__ = ["BREAK", "escape_latex", "typeset_numbers"]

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
    √\surd ∞\infty ∑\sum ∏\prod ∫\int ∂\partial ∇\nabla ∆\Delta ′^\prime ℓ\ell ⋯\cdots †\dagger
    ∈\in ∉\notin ∋\ni ⊂\subset ⊃\supset ⊆\subseteq ⊇\supseteq ∪\cup ∩\cap ∖\setminus ∅\emptyset
    ∀\forall ∃\exists ¬\neg ∧\wedge ∨\vee ⊥\bot ⊤\top ∣\mid ∥\parallel
    ⌊\lfloor ⌋\rfloor ⌈\lceil ⌉\rceil ⟨\langle ⟩\rangle ℕ\mathbf{N} ℤ\mathbf{Z} ℚ\mathbf{Q} ℝ\mathbf{R}
    →\rightarrow ←\leftarrow ↔\leftrightarrow ↑\uparrow ↓\downarrow ↦\mapsto ⇒\Rightarrow ⇐\Leftarrow ⇔\Leftrightarrow
    ⁰^0 ¹^1 ²^2 ³^3 ⁴^4 ⁵^5 ⁶^6 ⁷^7 ⁸^8 ⁹^9 ⁺^+ ⁻^- ⁿ^n ₀_0 ₁_1 ₂_2 ₃_3 ₄_4 ₅_5 ₆_6 ₇_7 ₈_8 ₉_9 ᵢ_i ⱼ_j ₖ_k ₙ_n ₜ_t
    ⅓\frac13 ⅔\frac23 ⅕\frac15 ⅙\frac16 ⅛\frac18
"""
_ESCAPES = str.maketrans(
    {
        **{character: f"\\{character}" for character in "&%$#_{}"},
        **{"\\": r"\textbackslash{}", "~": r"\textasciitilde{}", "^": r"\textasciicircum{}"},
        **{"<": r"\textless{}", ">": r"\textgreater{}", "|": r"\textbar{}"},
        **{entry[0]: f"${entry[1:]}$" for entry in _FORMULAS.split()},
        **dict(zip("ΑΒΕΖΗΙΚΜΝΟΡΤΧ", "ABEZHIKMNOPTX", strict=True)),  # these Greek capitals have no commands
        "[": "{[}",  # a row that begins with a bracket would be read as an option of the line break before it
        BREAK: r"\allowbreak{}",
    }
)


def escape_latex(text: str) -> str:
    r"""Return a text in LaTeX. Backquotes mark code, as in Markdown.

    >>> print(escape_latex('`traitor_gain` is "5 %" of the total if β ≥ 2'))
    \texttt{traitor\_gain} is ``5 \%'' of the total if $\beta$ $\geq$ 2
    """
    text = re.sub(r"[\s\x00-\x1f\x7f]", " ", text).translate(_ESCAPES)
    text = re.sub("-(?=-)", "-{}", text)  # -- would become a dash
    text = re.sub(r"^(\s*)\*", r"\1{*}", text)  # LaTeX would read \\ and a leading * as one command
    text = re.sub(r"``?([^`]+)``?", r"\\texttt{\1}", text)
    text = re.sub(r'"([^"]*)"', r"``\1''", text)
    return re.sub("(?<=[!?])`", "{}`", text)  # !` would become ¡


def typeset_numbers(numbers: str) -> str:
    r"""Return numbers in LaTeX, with minus signs and powers of ten.

    >>> print(typeset_numbers("-0.5 (-1.5e-07 to 2)"))
    $-$0.5 ($-$1.5$\cdot 10^{-7}$ to 2)
    """
    text = numbers.replace("≥", r"$\geq$").replace("†", r"\rlap{$^\dagger$}")
    text = re.sub(r"(?<![\w.])-(?=\d)", "$-$", text)  # the sign of a number, but not that of an exponent
    text = text.replace("–", "--")
    return re.sub(r"e([+-]\d+)", lambda power: rf"$\cdot 10^{{{int(power[1])}}}$", text)
