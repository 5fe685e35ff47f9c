/** Draws like a canvas, but writes SVG: just what the diagram uses. */
class SvgPen {
  constructor(width, height, paper) {
    this.parts = [`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${
        height}" font-family="system-ui, sans-serif">`, `<rect width="100%" height="100%" fill="${paper}"/>`];
    this.globalAlpha = 1;
    this.clips = this.groups = 0;
    this.saved = [];
    this.dash = [];
    this.path = [];
  }
  escape(text) { return text.replace(/[&<>"]/g, c => `&#${c.charCodeAt(0)};`); }
  round(number) { return Math.round(number * 100) / 100; }
  save() { this.saved.push(this.groups); this.groups = 0; }
  restore() { this.parts.push('</g>'.repeat(this.groups)); this.groups = this.saved.pop(); }
  translate(x, y) { this.parts.push(`<g transform="translate(${x} ${y})">`); this.groups++; }
  beginPath() { this.path = []; }
  closePath() { this.path.push('z'); }
  moveTo(x, y) { this.path.push(`M${this.round(x)} ${this.round(y)}`); }
  lineTo(x, y) { this.path.push(`L${this.round(x)} ${this.round(y)}`); }
  rect(x, y, width, height) { this.path.push(`M${x} ${y}h${width}v${height}h${-width}z`); }
  clip() {
    this.parts.push(`<clipPath id="c${++this.clips}"><path d="${this.path.join('')}"/></clipPath><g clip-path="url(#c${this.clips})">`);
    this.groups++;
  }
  setLineDash(dash) { this.dash = dash; }
  stroke() {
    this.parts.push(`<path d="${this.path.join('')}" fill="none" stroke="${this.strokeStyle}" stroke-width="${
        this.lineWidth}" stroke-dasharray="${this.dash.join(' ') || 'none'}" opacity="${this.globalAlpha}"/>`);
  }
  fill() { this.parts.push(`<path d="${this.path.join('')}" fill="${this.fillStyle}" opacity="${this.globalAlpha}"/>`); }
  fillRect(x, y, width, height) { this.beginPath(); this.rect(x, y, width, height); this.fill(); }
  fillText(text, x, y) { this.text(text, x, y, `fill="${this.fillStyle}"`); }
  strokeText(text, x, y) {
    this.text(text, x, y, `fill="none" stroke-linejoin="round" stroke="${this.strokeStyle}" stroke-width="${this.lineWidth}"`);
  }
  text(text, x, y, paint) {
    const anchor = {left: 'start', center: 'middle', right: 'end'}[this.textAlign];
    this.parts.push(`<text x="${this.round(x)}" y="${this.round(y)}" text-anchor="${anchor}" font-size="${
        parseInt(this.font)}" ${paint} opacity="${this.globalAlpha}">${this.escape(text)}</text>`);
  }
  drawImage(image, x, y, width, height) {
    this.parts.push(`<image href="${image.toDataURL()}" x="${x}" y="${y}" width="${width}" height="${
        height}" preserveAspectRatio="none" style="image-rendering:pixelated"/>`);
  }
  toString() { return this.parts.join('\n') + '</svg>'; }
}
