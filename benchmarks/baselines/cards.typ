// The membership cards, ten per page.
#let data = json("cards.json")
#let codes = read("cards.codes", encoding: none)
#let area = calc.quo(codes.len(), data.papers.len())
#let side = int(calc.sqrt(area))
#let issuer = data.shared
#let (soft, blue) = (rgb("#50555F"), rgb("#2746A6"))

#set document(title: "Cartes d’adhérent", author: issuer.name)
#set text(font: "Inter", size: 9pt, lang: "fr", fill: rgb("#1C1F25"), hyphenate: false)
#set page("a4", margin: (x: 17.5mm, y: 13.5mm))

#let small(body, size: 5.8pt) = text(size: size, fill: soft, body)
#let at(x, y, body) = place(top + left, dx: x, dy: y, body)
#let far(y, body) = place(top + right, dx: -5mm, dy: y, body)
#let head(year) = {
  at(5mm, 5mm, box(width: 8mm, height: 8mm, fill: blue, radius: 1.8mm,
    align(center + horizon, text(size: 10.5pt, weight: "bold", fill: white)[AN])))
  at(15mm, 6.2mm, text(size: 8.5pt, weight: "semibold", issuer.name))
  at(15mm, 10.4mm, small(issuer.tagline))
  far(5.4mm, text(size: 11.5pt, weight: "bold", fill: blue, year))
  far(10.4mm, small[Carte d’adhérent])
  at(5mm, 16.3mm, line(length: 75mm, stroke: (paint: blue, thickness: 1.4pt, cap: "round")))
}
#let card(each, code) = block(width: 85mm, height: 54mm, {
  head(each.year_label)
  at(5mm, 19.5mm, text(size: 11.5pt, weight: "bold", each.name))
  at(5mm, 25mm, each.holder)
  at(5mm, 37.8mm, small[N° d’adhérent])
  at(5mm, 41mm, text(weight: "semibold", each.number))
  at(24mm, 37.8mm, small(each.group_label))
  at(24mm, 41mm, text(size: 8pt, weight: "semibold", each.group))
  at(5mm, 46.6mm, small(size: 6.5pt, each.valid_until_text))
  at(64mm, 33mm, image(code, format: (encoding: "luma8", width: side, height: side), width: 16mm, scaling: "pixelated",
    alt: "Code QR de cette carte"))
})

#for (page, ten) in data.papers.chunks(10).enumerate() {
  if page > 0 { pagebreak() }
  grid(columns: 2, column-gutter: 5mm, ..ten.enumerate().map(((rank, each)) => {
    let start = (page * 10 + rank) * area
    card(each, codes.slice(start, start + area))
  }))
}
