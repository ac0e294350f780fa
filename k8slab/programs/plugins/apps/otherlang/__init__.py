"""Short programs in Ruby, Perl and compiled languages, translated to Python."""
