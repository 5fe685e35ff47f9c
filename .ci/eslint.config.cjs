// Rules for the scripts of the pages; .ci/scripts applies them.
const fs = require('node:fs');
const espree = require('espree');

// A page has all files in one script, so each sees the declarations of the others.
const folders = ['reports/src/main/resources/dsim/reports/print/', 'scenarios/src/main/resources/dsim/scenarios/show/playground/'];
const declared = folders.flatMap(folder => fs.readdirSync(folder).map(file => folder + file))
    .filter(file => file.endsWith('.js') && !file.endsWith('worker.js'))
    .flatMap(file => espree.parse(fs.readFileSync(file, 'utf8'), {ecmaVersion: 'latest'}).body)
    .flatMap(statement => statement.declarations ?? [statement])
    .flatMap(declaration => declaration.id?.elements ?? declaration.id ?? [])
    .map(identifier => [identifier.name, 'readonly']);

module.exports = [require('@eslint/js').configs.recommended, {
  languageOptions: {sourceType: 'script', globals: {...require('globals').browser, ...Object.fromEntries(declared)}},
  rules: {'no-redeclare': ['error', {builtinGlobals: false}], 'no-unused-vars': ['error', {vars: 'local'}]},
}, {
  files: ['**/worker.js'],
  languageOptions: {globals: {TeaVM: 'readonly'}},
}];
