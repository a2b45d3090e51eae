/** Pairs of changes to one text. The golden log of level 3 fixes their results. */

/** Edits that merge cleanly: [case, base text, earlier edit, later edit, result]. */
export const BOTH_STAY = [
  ['at both ends', 'Water filter', 'Small water filter', 'Water filter, two', 'Small water filter, two'],
  ['at the same end', 'Milk', 'Milk, 2 l', 'Milk, oat', 'Milk, 2 l, oat'],
  ['at the same start', 'Milk', 'Cold Milk', 'Fresh Milk', 'Cold Fresh Milk'],
  [
    'a word and its neighbour',
    'Tent for four people',
    'Tent for six people',
    'Tent for four friends',
    'Tent for six friends',
  ],
  ['a word replaced beside one added', 'Water filter', 'Water filters', 'Water small filter', 'Water small filters'],
  [
    'a word removed and one added',
    'Milk and eggs and ham',
    'Milk and ham',
    'Milk and eggs and ham, sliced',
    'Milk and ham, sliced',
  ],
  ['several changes of each', 'a b c d e f g', 'A b c D e f g', 'a b C d e F g', 'A b C D e F g'],
  ['the same change', 'Milk and eggs', 'Milk and 6 eggs', 'Milk and 6 eggs, brown', 'Milk and 6 eggs, brown'],
  ['a word, and more after it', 'Milk', 'Milk and eggs', 'Milk and eggs, brown', 'Milk and eggs, brown'],
  ['a word, and more before it', 'Milk', 'Very cold Milk', 'cold Milk', 'Very cold Milk'],
  ['Japanese', '牛乳を二本買う', '牛乳を三本買う', '豆乳を二本買う', '豆乳を三本買う'],
  ['Thai', 'ซื้อนมสองขวด', 'ซื้อนมสามขวด', 'ซื้อนมสองขวดใหญ่', 'ซื้อนมสามขวดใหญ่'],
  ['Arabic', 'حليب وبيض', 'حليب طازج وبيض', 'حليب وبيض وخبز', 'حليب طازج وبيض وخبز'],
  ['Persian with joiners', 'نان می‌خرم', 'نان تازه می‌خرم', 'نان می‌خرم فردا', 'نان تازه می‌خرم فردا'],
  ['Hindi', 'दूध और अंडे', 'ताज़ा दूध और अंडे', 'दूध और छह अंडे', 'ताज़ा दूध और छह अंडे'],
  ['pictures', 'Cake 🎂👍🏽', 'Cake 🎂🎂👍🏽', 'Big Cake 🎂👍🏽', 'Big Cake 🎂🎂👍🏽'],
]

/** Conflicting edits, in which the later one wins. The columns are those of `BOTH_STAY`. */
export const LATER_STANDS = [
  ['the same word', 'Tent for four', 'Tent for six', 'Tent for five', 'Tent for five'],
  ['the same word, and another one', 'Tent for four', 'Big tent for six', 'Tent for five', 'Big tent for five'],
  ['the whole text', 'red apple pie', 'two green pears', 'red apple cake', 'red apple cake'],
  ['each removed what the other one left', 'Milk eggs', 'Milk', 'eggs', 'eggs'],
  ['changed, then removed', 'Tent for four', 'Tent for six', 'Tent for', 'Tent for'],
  ['removed, then changed', 'Tent for four', 'Tent for', 'Tent for six', 'Tent for six'],
  ['a picture and its skin tone', 'Yes 👍', 'Yes 👍🏽', 'Yes 👍🏿', 'Yes 👍🏿'],
  ['one flag for another', 'From 🇫🇷', 'From 🇫🇮', 'From 🇪🇷', 'From 🇪🇷'],
]
