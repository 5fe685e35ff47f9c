// Rules for the scripts of the diagram; .ci/scripts applies them.
const fs = require('node:fs');
const espree = require('espree');

// A page has all files in one script, so each sees the declarations of the others.
const folder = 'reports/src/main/resources/dsim/reports/print/';
const declared = fs.readdirSync(folder)
    .filter(file => file.endsWith('.js'))
    .flatMap(file => espree.parse(fs.readFileSync(folder + file, 'utf8'), {ecmaVersion: 'latest'}).body)
    .flatMap(statement => statement.declarations ?? [statement])
    .flatMap(declaration => declaration.id?.elements ?? declaration.id ?? [])
    .map(identifier => [identifier.name, 'readonly']);

module.exports = [require('@eslint/js').configs.recommended, {
  languageOptions: {sourceType: 'script', globals: {...require('globals').browser, ...Object.fromEntries(declared)}},
  rules: {'no-redeclare': ['error', {builtinGlobals: false}], 'no-unused-vars': ['error', {vars: 'local'}]},
}];
