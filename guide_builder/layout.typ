// The look of the guide's PDF. pdf.py appends the pages.
#let accent = rgb("#2746a6")
#let note(body) = block(inset: (left: 8pt, y: 4pt), stroke: (left: 2pt + accent), body)

#let guide(title, version, introduction, body) = {
  set document(title: title)
  set text(font: ("Inter", "DejaVu Sans"), size: 10pt, lang: "fr")
  set page(paper: "a4", margin: (x: 22mm, y: 17mm))
  set block(spacing: 1.1em)
  set list(spacing: 0.9em)
  set enum(spacing: 0.9em)
  set table(stroke: (x, y) => (bottom: 0.5pt + luma(200)), inset: 6pt)
  show heading: set block(above: 1.5em, below: 0.9em)
  show heading.where(level: 1): set text(size: 24pt, fill: accent)
  show heading.where(level: 2): set text(size: 17pt)
  show heading.where(level: 3): set text(size: 12.5pt)
  show outline: set block(spacing: 0.55em)
  show outline.entry: set block(above: 0.55em)
  show outline.entry.where(level: 1): set block(above: 1.4em)
  show outline.entry.where(level: 1): set text(weight: "bold")

  align(center + horizon, {
    image("/icons/app.svg", width: 26mm)
    block(text(size: 30pt, weight: "bold", title))
    block[Version #version]
    v(12mm)
    image("/guide/pictures/accueil.png", width: 100%)
    v(6mm)
    block(width: 75%, introduction)
  })
  set page(footer: context text(size: 8.5pt, fill: luma(90))[#title #h(1fr) #counter(page).display()])
  outline(title: "Sommaire", depth: 2)

  // On paper, a link to another task needs its page number.
  show link: it => {
    text(fill: accent, it)
    if type(it.dest) == label { context [ (p.~#counter(page).at(it.dest).first())] }
  }
  body
}
