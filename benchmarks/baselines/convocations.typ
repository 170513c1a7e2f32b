// The convocation and its proxy form, two pages per member. Shared content is defined once.
#let data = json("convocations.json")
#let codes = read("convocations.codes", encoding: none)
#let area = calc.quo(codes.len(), data.papers.len())
#let side = int(calc.sqrt(area))
#let what = data.shared
#let head = what.letterhead
#let part = what.participation
#let (soft, faint, hair, blue) = (rgb("#50555F"), rgb("#686C75"), rgb("#C6C2B9"), rgb("#2746A6"))

#set document(title: what.title, author: head.name)
#set text(font: "Inter", size: 10pt, lang: "fr", fill: rgb("#1C1F25"), hyphenate: false)
#set par(leading: 0.62em, spacing: 0.9em)

// A text with bold passages is an array in which every second item is bold.
#let rich(text) = if type(text) == str { text } else {
  text.enumerate().map(((rank, piece)) => if calc.odd(rank) { strong(piece) } else { piece }).join()
}
#let small(body, fill: soft, size: 8.5pt) = text(size: size, fill: fill, body)
#let at(x, y, body) = place(top + left, dx: x - 20mm, dy: y - 15mm, body)
#let foot(page) = {
  line(length: 100%, stroke: 0.5pt + hair)
  v(-0.6em)
  grid(columns: (1fr, auto), ..head.footer_lines.map(each => small(each, fill: faint, size: 7.5pt))
    .intersperse(small([Page #page sur 2], fill: faint, size: 7.5pt)), row-gutter: 0.6em)
}
#let sender = {
  at(20mm, 15mm, box(width: 13mm, height: 13mm, fill: blue, radius: 2.8mm,
    align(center + horizon, text(size: 17pt, weight: "bold", fill: white)[AN])))
  at(37mm, 17mm, text(size: 14pt, weight: "bold", head.name))
  at(37mm, 24mm, small(head.tagline))
  at(20mm, 34mm, small(head.address_lines.join(linebreak())))
  for y in (99mm, 198mm) { at(3.5mm, y, line(length: 4.7mm, stroke: 0.5pt + hair)) }
  at(110mm, 100.5mm, what.place_and_date)
}
#let agenda = {
  v(0.6em)
  text(size: 11pt, weight: "bold")[Ordre du jour]
  enum(indent: 2.7mm, body-indent: 3mm, spacing: 0.75em, numbering: n => text(fill: blue, weight: "bold")[#n.],
    ..what.agenda.map(each => each.title))
  v(0.4em)
  block(width: 100%, fill: rgb("#F3F1EC"), stroke: (left: 1.2mm + blue), radius: 1mm, inset: (left: 6mm, rest: 3mm),
    text(size: 9.7pt, what.notices.map(rich).join(parbreak())))
}
#let signed = {
  v(0.6em)
  move(dx: 100mm, what.signatories.map(each => [#each.role \ #strong(each.name)]).join(parbreak()))
}
#let letter(each) = {
  sender
  at(20mm, 56mm, small(each.reference_lines.join(linebreak())))
  at(110mm, 55.5mm, {
    text(weight: "semibold", each.address_lines.first())
    for line in each.address_lines.slice(1) { linebreak() + line }
  })
  v(91mm)
  text(size: 14pt, weight: "bold", what.title)
  parbreak()
  text(size: 9.5pt, fill: soft, what.subtitle)
  parbreak()
  rich(each.salutation)
  for text in each.opening { parbreak() + rich(text) }
  agenda
  for text in each.closing { parbreak() + rich(text) }
  signed
}

#let tick = box(width: 4.1mm, height: 4.1mm, stroke: 0.9pt, radius: 0.6mm, baseline: 0.7mm)
#let above = {
  grid(columns: (1fr, auto), text(size: 14pt, weight: "bold")[Comment participer], small(part.meeting_label))
  grid(columns: (1fr,) * part.ways.len(), gutter: 5.35mm, ..part.ways.map(way => block(width: 100%, height: 27mm,
    stroke: 0.7pt + faint, radius: 2mm, inset: 4mm, {
      text(size: 11pt, weight: "bold", way.title)
      parbreak()
      small(way.lines.join(linebreak()))
    })))
  small(link(part.video_link))
  parbreak()
  text(size: 11pt, weight: "bold", part.candidacy_title)
  parbreak()
  part.candidacy_text.join(parbreak())
  at(10mm, 94mm, line(length: 190mm, stroke: (paint: soft, thickness: 0.7pt, dash: "dashed")))
  at(20mm, 96mm, box(width: 170mm, align(center, small([à découper et à retourner avant #part.return_before]))))
  at(20mm, 104mm, text(size: 11pt, weight: "bold")[Ma réponse])
  at(20mm, 112mm, grid(columns: (56.6mm,) * 3,
    [#tick je serai présent(e) en salle], [#tick je participerai à distance], [#tick je donne pouvoir]))
  at(20mm, 128mm, text(size: 18pt, weight: "bold")[Pouvoir])
  at(20mm, 137.5mm, text(size: 9.7pt, fill: soft, part.meeting_line))
}
#let field(x, y, wide, label) = at(x, y, { line(length: wide, stroke: 0.7pt); v(-0.7em); small(label, size: 8pt) })
#let below = {
  field(20mm, 174mm, 80mm)[Nom et prénom]
  field(108mm, 174mm, 82mm)[Organisation représentée]
  at(20mm, 184mm, block(width: 170mm, rich(part.scope)))
  at(20mm, 203mm)[Fait à #box(line(length: 52mm, stroke: 0.7pt)) #h(4mm) le #box(line(length: 40mm, stroke: 0.7pt))]
  for (x, label) in ((20mm, [Écrire à la main « Bon pour pouvoir »]), (108mm, [Signature])) {
    at(x, 213mm, block(width: 82mm, height: 37mm, stroke: 0.7pt + faint, radius: 2mm, inset: 3mm, small(label)))
  }
  at(41mm, 258mm, block(width: 149mm, small(rich(part.return_text), size: 8.2pt)))
}
#let coupon(each, code) = {
  above
  at(160mm, 126mm, block(width: 30mm, height: 15mm, fill: rgb("#F3F1EC"), radius: 1mm, align(center + horizon)[
    #text(weight: "semibold", each.number_text) \ #text(size: 9pt, fill: soft, each.votes_text)]))
  at(20mm, 148mm, block(width: 170mm, rich(each.giver)))
  below
  at(20mm, 256mm, image(code, format: (encoding: "luma8", width: side, height: side), width: 16mm, scaling: "pixelated",
    alt: "Code QR de cette page"))
}

#let sheet = page.with("a4", margin: (x: 20mm, top: 15mm, bottom: 20mm), footer-descent: 2mm)
#let (first, second) = (foot(1), foot(2))
#for (rank, each) in data.papers.enumerate() {
  sheet(footer: first, letter(each))
  sheet(footer: second, coupon(each, codes.slice(rank * area, (rank + 1) * area)))
}
