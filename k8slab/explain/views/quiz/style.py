"""The style sheet of quiz questions. It needs the colour variables of `views.theme`, as `report_css` defines them."""

from __future__ import annotations

from k8slab.explain.views.theme import MONO

CSS = f"""
.k8s-quiz-text{{margin:0 0 12px;font-size:15px;line-height:1.5;overflow-wrap:anywhere}}
.k8s-quiz-item{{display:block;margin:2px 0;padding-left:1.4em;text-indent:-1.4em}}
.k8s-quiz-item *{{text-indent:0}}
.k8s-quiz-text>b{{font-weight:600}}
:is(.k8s-quiz,.k8s-quiz-key) code{{font:.92em {MONO};padding:0 .25em;border-radius:3px;color:inherit;
 background:color-mix(in srgb,currentColor 9%,transparent)}}
.k8s-quiz-columns{{display:flex;flex-wrap:wrap;gap:12px 20px;align-items:flex-start}}
.k8s-quiz-side{{flex:1 1 300px;min-width:0;display:grid;grid-template-columns:minmax(0,1fr);gap:8px}}
.k8s-quiz-side:empty{{display:none}}
.k8s-quiz-label{{display:block;font-size:13px;color:var(--k8s-muted)}}
.k8s-quiz-listing{{flex:1 1 340px;min-width:0;box-sizing:border-box;position:relative;padding:6px;overflow:auto;
 border:1px solid var(--k8s-line);border-radius:8px;background:var(--k8s-panel);color:var(--k8s-ink);
 font:12.5px/1.55 {MONO};text-align:left}}
.k8s-quiz-row{{display:flex;padding:0 6px 0 0;border-radius:4px}}
.k8s-quiz-line-number{{flex:0 0 3ch;text-align:right;color:var(--k8s-muted);user-select:none}}
.k8s-quiz-sign{{flex:0 0 2.5ch;text-align:center;font-weight:700;user-select:none}}
.k8s-quiz-code{{min-width:0;white-space:pre-wrap;overflow-wrap:anywhere}}
.k8s-quiz-removed{{background:color-mix(in srgb,var(--k8s-vermillion) 16%,transparent)}}
.k8s-quiz-added{{background:color-mix(in srgb,var(--k8s-green) 16%,transparent);font-weight:700}}
.k8s-quiz-spoken{{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);user-select:none}}
.k8s-quiz-option{{display:block;position:relative;margin:0;font:inherit;cursor:pointer}}
.k8s-quiz-option>input{{position:absolute;inset:0;width:100%;height:100%;margin:0;opacity:0;cursor:pointer}}
.k8s-quiz-numbers{{display:flex;flex-wrap:wrap;gap:6px}}
.k8s-quiz-choices{{display:grid;gap:6px}}
.k8s-quiz-number,.k8s-quiz-choice{{display:flex;box-sizing:border-box;align-items:center;
 border:1px solid var(--k8s-faint);border-radius:8px}}
.k8s-quiz-number{{justify-content:center;gap:2px;width:44px;height:44px;font-size:16px;font-weight:600}}
.k8s-quiz-choice{{justify-content:space-between;gap:8px;padding:7px 12px;overflow-wrap:anywhere}}
.k8s-quiz-mark{{font-size:13px;font-weight:700}}
.k8s-quiz-option>input:hover+span{{background:var(--k8s-selection)}}
.k8s-quiz-option>input:checked+span,.k8s-quiz-chosen{{background:var(--k8s-selection);border-color:var(--k8s-accent);
 box-shadow:inset 0 0 0 2px var(--k8s-accent)}}
.k8s-quiz-option>input:focus-visible+span{{outline:2px solid var(--k8s-ink);outline-offset:1px}}
.k8s-quiz-right{{background:color-mix(in srgb,var(--k8s-green) 16%,transparent);border-color:var(--k8s-green-line);
 box-shadow:inset 0 0 0 1px var(--k8s-green-line)}}
.k8s-quiz-wrong{{background:color-mix(in srgb,var(--k8s-vermillion) 14%,transparent);
 border-color:var(--k8s-vermillion-line);box-shadow:inset 0 0 0 1px var(--k8s-vermillion-line)}}
.k8s-quiz-typed>input{{box-sizing:border-box;width:9em;margin-top:6px;padding:8px 10px;font:inherit;font-size:16px;
 border:1px solid var(--k8s-faint);border-radius:8px;background:var(--k8s-card);color:var(--k8s-ink)}}
.k8s-quiz-key{{display:grid;grid-template-columns:minmax(0,1fr);gap:6px;padding:10px 14px;
 border:1.5px solid var(--k8s-line);border-radius:8px;overflow-wrap:anywhere;break-inside:avoid}}
.k8s-quiz-headline{{font-size:15px;font-weight:700}}
.k8s-quiz-passed{{border-color:var(--k8s-green-line)}}
.k8s-quiz-passed>.k8s-quiz-headline{{color:var(--k8s-green-line)}}
.k8s-quiz-failed{{border-color:var(--k8s-vermillion-line)}}
.k8s-quiz-failed>.k8s-quiz-headline{{color:var(--k8s-vermillion-line)}}
.k8s-quiz-results{{display:flex;gap:16px}}
.k8s-quiz-result{{flex:1 1 0;min-width:0}}
.k8s-quiz-value{{font-size:16px;font-weight:700;line-height:1.35}}
@media (forced-colors:active){{.k8s-quiz-option>input:checked+span,.k8s-quiz-chosen{{border:3px solid Highlight}}}}
@media print{{.k8s-quiz-listing{{font-size:8.5pt;line-height:1.3;background:none}}.k8s-quiz-text{{break-after:avoid}}}}
"""
