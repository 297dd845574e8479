//! Emergencies that no single phrase captures: "AC is out, 105 degrees, my mother is 90".
//!
//! Each appears in the English keyword list as an example phrase, so an owner can remove it like any other.

/// A message has to contain one alternative from each row, anywhere. All are simplified.
#[rustfmt::skip]
pub(super) const SITUATIONS: &[(&str, &[&str])] = &[
    ("AC is out with a baby", &[
        "ac|a c|air|cooling|heat|furnace|heater|boiler|hvac|compressor|blowing|radiators|thermostat|\
            calefaccion|aire",
        "is out|s out|went out|been out|ac out|c out|heat out|furnace out|gave out|no heat|no ac|no a c|\
            no air|no cooling|died|dead|quit|broke|broken|stopped|failed|is down|went down|shut off|\
            shut down|stuck|not working|t working|isnt working|not cooling|won t|wont|will not|hot air|\
            warm air|cold air|blowing cold|stone cold|no funciona|no sirve",
        "baby|babies|infant|infants|newborn|preemie|toddler|twins|month old|week old|weeks old|pregnant|\
            elderly|grandma|grandpa|grandmother|grandfather|mother|mom|father|dad|live alone|residents|\
            bedridden|disabled|wheelchair|oxygen|chemo|dialysis|hospice|dementia|asthma|copd|heart|surgery|\
            dizzy|overheating|below|our breath|heat wave|heatwave|blizzard|degrees inside|degrees in|in here|\
            indoors|nowhere to|bebe",
    ]),
    ("outage with life support", &[
        "oxygen|life support|ventilator|dialysis",
        "outage|power|breaker|generator",
    ]),
    ("tree fell on the house", &[
        "tree|limb|branch|oak|pine|maple|chimney|pole|arbol",
        "fell|fallen|came through|went through|through the roof|through our|came down|crashed|landed|\
            smashed|punched|blew over|is in my|is in our|limb in|cayo",
        "roof|house|ceiling|room|bedroom|kitchen|attic|window|garage|wires|power line|techo|casa",
    ]),
    ("storm ripped the roof", &[
        "storm|wind|winds|tornado|hurricane|hail|rain|raining|downpour|pouring|flying",
        "ripped|tore|torn|tearing|smashed|shattered|peeled|peeling|hole|blew|caved|gone|sky",
        "roof|skylight|skylights|window|tarp|bedroom",
    ]),
    ("lightning struck", &[
        "lightning",
        "struck|hit",
    ]),
    ("downed power line", &[
        "power line|power lines|powerline|service line|service wire|service drop|mast|wire|wires|\
            meter box",
        "downed|is down|are down|came down|line down|wire down|lying|laying|on the ground|ripped|torn|\
            pulled|are live|is live|still live",
    ]),
    ("breaker panel arcing", &[
        "breaker|panel|outlet|outlets|receptacle|wiring|wire|wires|meter|fuse box|switch|bulbs",
        "arcing|sizzling|crackling|glowing|glow|scorched|scorching|charred|exploding|hissing|underwater|\
            water running|water dripping|water in the panel",
    ]),
    ("jolt from an appliance", &[
        "jolt|jolted|zapped|tingle|tingling|felt current|got electrocuted",
    ]),
    ("smoke rolling from the vents", &[
        "smoke|smoky|smoking|smoldering|flames|embers|haze",
        "rolling|billowing|pouring|filling|blowing|black smoke|vents|is smoky|is smoking|s smoking|\
            and smoking|started smoking|in flames|roaring",
    ]),
    ("CO alarm sounding", &[
        "monoxide|carbon|methane|co alarm|co alarms|co detector|co detectors|co monitor|high co|\
            gas detector",
        "sounding|alarming|screaming|blaring|beeps|going off|went off|reads|reading|says|shows|ppm|\
            headache|headaches|nauseous|dizzy|sick",
    ]),
    ("furnace fumes with headaches", &[
        "furnace|heater|boiler|generator|fumes|exhaust|flue|gas",
        "dizzy|headaches|nauseous|throwing up|vomiting|faint|passed out|lightheaded|woozy|exhaust is|\
            flue fell",
    ]),
    ("hit the gas line", &[
        "gas|propane",
        "hit the|hit a|hit our|nicked|cracked|snapped|severed|ruptured|hissing|whistling|escaping|bubbles|\
            odor|propane leaking|propane leak|backed into|rusted through",
    ]),
    ("drilled into a pipe", &[
        "drilled|nail|screw|hit|cut",
        "into a pipe|into the pipe|through a pipe|hit a pipe|water line|sprinkler head",
    ]),
    ("supply line let go", &[
        "pipe|line|main|hose|fitting|valve|tank|water heater|softener|sprinkler|spigot",
        "let go|blew off|blew apart|tank blew|pipe blew|line blew|hose blew|ruptured|split open|\
            pipe split|sheared|cracked in half|snapped off|broke off|line broke|main broke|line popped|\
            came apart",
    ]),
    ("water spreading fast", &[
        "water|leak|leaking|pipe|sump|bucket|buckets|basement|ceiling|kitchen|floor",
        "spreading|climbing|blasting|dumping|pouring into|shooting|spewing|sheeting|welling|\
            waterfall|a lake|drenched|gallons a minute|inches deep|foot of water|feet of water|\
            t keep up|cant keep up|out of towels|has reached|filling fast|filling faster|full blast|\
            still running from|huge leak|major leak|massive leak|big leak",
    ]),
    ("septic backed up into the house", &[
        "septic|sewer|poop|feces|waste|sludge|drain|drains|toilet|toilets|black water|brown water",
        "backed up|backing up|coming up|comes up|comes out|coming out|bubbling|spilling|pouring|rising|\
            pushing up|emptying|over the edge",
        "into the house|floor|floors|carpet|tub|tubs|bathtub|shower|showers|basement|room|bedrooms|\
            hallway",
    ]),
    ("lost keys and stranded", &[
        "key|keys|keypad|lock|locked|deadbolt|door shut|door closed|door slammed",
        "stranded|stuck outside|stuck on|no way in|no way into|other way in|behind me|nowhere to|no spare|\
            alone|insulin|in the car|in the truck|in the trunk|lost my keys",
    ]),
    ("garage door fell on someone", &[
        "garage door",
        "fell on|came down on|pinned|dangling",
    ]),
    ("ceiling sagging with water", &[
        "ceiling|roof|rafters|drywall",
        "sagging|bulge|bowing|caving|caved|dropping|falling",
        "water|wet|leak|rain|storm|snow|cracking",
    ]),
];

/// The row that says what happened. A date beside any other word is about something else: "We bought the AC last year".
pub(super) fn event_row(rows: &[&'static str]) -> &'static str {
    rows.get(1).unwrap_or(&rows[0])
}
